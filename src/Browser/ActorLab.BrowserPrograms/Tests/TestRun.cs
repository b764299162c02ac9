using System.Globalization;
using System.Reflection;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Runs the tests of one assembly in turn, with the life cycle that xunit gives a test's class and its fixtures.</summary>
/// <param name="assembly">Has the tests.</param>
/// <param name="node">Whose process runs them.</param>
/// <param name="log">Gets the results.</param>
/// <param name="probes">Says where messages went.</param>
internal sealed class TestRun(Assembly assembly, string node, OwnLog log, ProbeMessages probes)
{
    private const int MaxMessage = 400, MaxWarnings = 3;

    /// <summary>Each test has moments of its own on the time line.</summary>
    private static readonly TimeSpan BetweenTests = TimeSpan.FromMilliseconds(250);

    /// <summary>By the class or the collection that shares them, and by their type.</summary>
    private readonly Dictionary<(object Owner, Type Type), object> _fixtures = [];

    /// <summary>One for each test, from the start.</summary>
    public List<RunFinding> Results { get; } = [];

    public static string SummaryOf(List<RunFinding> results)
    {
        var counts = results.CountBy(result => result.Verdict switch
        {
            VerdictKind.Holds => "passed",
            VerdictKind.Violated => "failed",
            _ => "did not run",
        }).OrderByDescending(count => count.Key, StringComparer.Ordinal).Select(count => $"{count.Value} {count.Key}");
        return results.Count == 0 ? "No public class has a [Fact] or a [Theory]." : $"The tests have ended: {string.Join(", ", counts)}.";
    }

    /// <returns>The exit code.</returns>
    public async Task<int> Run()
    {
        EventLoop.Current.EndsSpins = true;
        var tests = TestCase.AllIn(assembly);
        Results.AddRange(tests.Select(test => new RunFinding(test.Name, Basis.Nodes, VerdictKind.NotJudged, "It has not ended yet.")));
        foreach (var (index, test) in tests.Index())
        {
            await Task.Delay(BetweenTests).ConfigureAwait(false);
            log.Add(node, "info", $"{test.Name} begins.");
            var (verdict, sentence) = await Judge(test).ConfigureAwait(false);
            Results[index] = Results[index] with { Verdict = verdict, Sentence = sentence, At = Reported.Now };
            log.Flush(node);
            log.Add(node, verdict == VerdictKind.Violated ? "error" : "info", $"{test.Name}: {sentence}");
        }

        foreach (var fixture in _fixtures.Values)
        {
            await End(fixture).ConfigureAwait(false);
        }

        return Results.Exists(result => result.Verdict == VerdictKind.Violated) ? 1 : 0;
    }

    private static Task Call(object? instance, string method) =>
        TestCase.TaskOf(instance?.GetType().GetInterface("Xunit.IAsyncLifetime")?.GetMethod(method)
            ?.Invoke(instance, BindingFlags.DoNotWrapExceptions, null, [], null));

    private static async Task End(object? instance)
    {
        await Call(instance, nameof(IAsyncDisposable.DisposeAsync));
        if (instance is IAsyncDisposable disposable)
        {
            await disposable.DisposeAsync();
        }
        else
        {
            (instance as IDisposable)?.Dispose();
        }
    }

    private async Task<(VerdictKind Verdict, string Sentence)> Judge(TestCase test)
    {
        if (test.WhySkipped is { } reason)
        {
            return (VerdictKind.NotJudged, $"It is skipped. {reason}");
        }

        var began = Reported.Now;
        try
        {
            await Task.Run(() => Execute(test)).ConfigureAwait(false);
            return (VerdictKind.Holds, "It has passed.");
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            if (CodeGuard.IsStopped || BrowserGaps.StopIfCauseOf(error, node))
            {
                return (VerdictKind.Undecided, "The tab could not run it.");
            }

            if (error.GetType().FullName == "Xunit.Sdk.SkipException")
            {
                return (VerdictKind.NotJudged, "It has skipped itself.");
            }

            var place = ThrowSites.Of(error)?.Line is { } line ? $" at line {line.Line} of {line.File}" : "";
            var kind = error.GetType().GetInterface("IAssertionException") is not null || error.GetType().Namespace == "Xunit.Sdk"
                ? ""
                : $"{error.GetType().Name}: ";
            var message = SafeText.Shorten(error.Message.ReplaceLineEndings(" "), MaxMessage).TrimEnd('.', ' ');
            return (VerdictKind.Violated, $"It has failed{place}. {kind}{message}.{LostSince(began)}");
        }
    }

    /// <summary>A kit's constructor makes its actor the thread's sender, so nothing may come between that and the test.</summary>
    private async Task Execute(TestCase test)
    {
        var arguments = new List<object?>();
        var constructor = test.Method.IsStatic ? null : test.Class.GetConstructors().Single();
        foreach (var parameter in constructor?.GetParameters() ?? [])
        {
            arguments.Add(await ArgumentFor(test.Class, parameter).ConfigureAwait(false));
        }

        var instance = constructor?.Invoke(BindingFlags.DoNotWrapExceptions, null, [.. arguments], null);
        try
        {
            await Call(instance, "InitializeAsync");
            EventLoop.Current.RunUntil(EventLoop.Current.Now); // Real threads would have started the kit's loggers by now.
            await test.Run(instance);
        }
        finally
        {
            await End(instance);
        }
    }

    private async Task<object?> ArgumentFor(Type owner, ParameterInfo parameter)
    {
        var type = parameter.ParameterType;
        if (type.Name == "ITestOutputHelper")
        {
            return DispatchProxy.Create(type, typeof(TestOutput));
        }

        if (parameter.HasDefaultValue)
        {
            return parameter.DefaultValue;
        }

        var collection = owner.CustomAttributes.FirstOrDefault(attribute => attribute.AttributeType.Name == "CollectionAttribute");
        var isOfClass = Array.Exists(
            owner.GetInterfaces(), known => known.Name == "IClassFixture`1" && known.GenericTypeArguments[0] == type);
        var key = (isOfClass ? owner : collection?.ConstructorArguments[0].Value ?? assembly, type);
        if (!_fixtures.TryGetValue(key, out var fixture))
        {
            _fixtures[key] = fixture = Activator.CreateInstance(type)!;
            await Call(fixture, "InitializeAsync").ConfigureAwait(false);
        }

        return fixture;
    }

    /// <summary>An expectation often fails because its message was not handled, went elsewhere, or made an actor throw.</summary>
    private string LostSince(long began)
    {
        var warnings = log.All.Where(line => line.At >= began && line.Level is "warn" or "error").Select(line => line.Text.TrimEnd('.'));
        var events = warnings.Distinct().Take(MaxWarnings).Concat(probes.Since(began));
        return string.Concat(events.Select((text, index) => $"{(index == 0 ? " Meanwhile:" : "")} {text}."));
    }

    /// <summary>Either version's <c>ITestOutputHelper</c>.</summary>
    [System.Diagnostics.CodeAnalysis.SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from it.")]
    internal class TestOutput : DispatchProxy
    {
        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            if (args is not [string text, .. var rest])
            {
                return "";
            }

            var line = rest is [object?[] values] ? string.Format(CultureInfo.InvariantCulture, text, values) : text;
            System.Console.Write(targetMethod!.Name == "WriteLine" ? $"{line}\n" : line);
            return null;
        }
    }
}
