using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>A test, and the way to have its framework run it alone, with its fixtures.</summary>
internal sealed record RunnableTest(ListedTest Listed, Func<TestResults, Task> Run);

/// <summary>Collects what a framework reports of one test. A theory whose rows cannot be listed has several results.</summary>
internal sealed class TestResults
{
    private TestFailed? _failure;
    private string? _skipReason;
    private bool _hasPassed;

    /// <summary>Stands before the message of a failure.</summary>
    public string Remark { get; init; } = "";

    public static void Print(string? output)
    {
        foreach (var line in output?.Split('\n') ?? [])
        {
            World.Current.Process.Print?.Invoke(line.TrimEnd('\r'));
        }
    }

    public void Passed() => _hasPassed = true;

    public void Failed(string? type, string? message, string? stack) =>
        _failure ??= new TestFailed((type ?? "").Split('.', '+')[^1], Remark + message, stack ?? "");

    public void Skipped(string? reason) => _skipReason ??= reason ?? "";

    /// <exception cref="TestFailed">The test or one of its fixtures has failed.</exception>
    /// <exception cref="TestSkipped">Nothing of it ran.</exception>
    public void RequirePassed()
    {
        if (_failure is not null)
        {
            throw _failure;
        }

        if (!_hasPassed)
        {
            throw _skipReason is not null
                ? new TestSkipped(_skipReason)
                : World.Current.Escape("has no result from its framework", "see whether dotnet test runs it");
        }
    }
}

/// <summary>Finds and runs the tests of a project through the runner of its own framework.</summary>
/// <remarks>
/// Frameworks are driven by reflection, since each project brings its own version. The adapters of <c>dotnet test</c> start processes and
/// load contexts that a simulation cannot follow. Mailboxes keep their throughput, because a throughput of 1 fails tests that always pass
/// in reality.
/// </remarks>
internal static class TestFramework
{
    /// <summary>The assembly by which each framework is known, and the way to list its tests.</summary>
    private static readonly (string Assembly, Func<Assembly, Task<List<RunnableTest>>> List)[] Known =
    [
        ("xunit.v3.core", XunitRunner.ListVersion3),
        ("xunit.execution.dotnet", XunitRunner.ListVersion2),
        ("nunit.framework", NUnitRunner.List),
        ("MSTest.TestFramework", MSTestRunner.List),
        ("Microsoft.VisualStudio.TestPlatform.TestFramework", MSTestRunner.List),
    ];

    private static OrderedDictionary<string, RunnableTest>? _tests;

    /// <inheritdoc cref="TestResults.RequirePassed" path="/exception"/>
    public static async Task Do(Assembly project, TestTask task)
    {
        AppContext.SetSwitch("ActorLab.IsSimulated", true); // for the test's own code to read
        _tests ??= task.Method is { } method
            ? new() { [method] = MethodRunner.Find(project, method) }
            : await List(project).ConfigureAwait(false);
        switch (task)
        {
            case TestTask.ListAll listing:
                listing.Listed(AgentJson.Write(_tests.Select(one => one.Value.Listed with { Name = one.Key })));
                break;
            case TestTask.RunOne run when _tests.TryGetValue(run.Name, out var test):
                var results = new TestResults();
                await test.Run(results).ConfigureAwait(false);
                results.RequirePassed();
                break;
            case TestTask.RunOne { Row: var (fullName, place) }
                when _tests.Values.Where(one => one.Listed.FullName == fullName).ElementAtOrDefault(place) is { } row:
                var ofRow = new TestResults { Remark = $"(in this run the row is {NameOfRow(row.Listed)}) " };
                await row.Run(ofRow).ConfigureAwait(false);
                ofRow.RequirePassed();
                break;
            case TestTask.RunOne run:
                AgentEvent.Refuse($"It has no test called {run.Name}.");
                break;
        }
    }

    private static async Task<OrderedDictionary<string, RunnableTest>> List(Assembly project)
    {
        var found = new List<RunnableTest>();

        // An attribute may start a program to decide on a skip. That must cost only the tests that have it.
        World.Current.SurvivesEscapes = true;
        foreach (var (assembly, list) in Known.Where(one => AssemblyFallback.Has(one.Assembly)))
        {
            try
            {
                found.AddRange(await list(project).ConfigureAwait(false));
            }
            catch (Exception e) when (e is TypeLoadException or MissingMemberException or FileNotFoundException)
            {
                AgentEvent.Refuse($"The lab cannot use its version of {assembly}: {e.Message}");
            }
        }

        World.Current.SurvivesEscapes = false;
        var tests = new OrderedDictionary<string, RunnableTest>();
        foreach (var rows in found.GroupBy(one => one.Listed.FullName).OrderBy(rows => rows.Key, StringComparer.Ordinal))
        {
            foreach (var test in rows)
            {
                var name = rows.Skip(1).Any() ? NameOfRow(test.Listed) : rows.Key;
                var unique = Enumerable.Range(1, int.MaxValue).Select(copy => copy == 1 ? name : $"{name} #{copy}");
                tests.Add(unique.First(one => !tests.ContainsKey(one)), test);
            }
        }

        return tests;
    }

    private static string NameOfRow(ListedTest test)
    {
        var arguments = test.DisplayName.IndexOf('(', StringComparison.Ordinal) is >= 0 and var at
            ? test.DisplayName[at..]
            : $" {test.DisplayName}";
        return (test.FullName + arguments).ReplaceLineEndings(" ");
    }
}
