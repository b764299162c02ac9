using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ActorLab.Specs.Applications;

namespace ActorLab.Specs.Seeded;

/// <summary>Every way in which a test can end, by <c>dotnet test</c> and by <c>lab simulate --tests</c>. The results must agree.</summary>
[Trait("Tier", "Weekly")]
public sealed class TestEndingSpecs : IDisposable
{
    private const string Filter = "FullyQualifiedName~Suite.Endings";

    private static readonly XNamespace Trx = "http://microsoft.com/schemas/VisualStudio/TeamTest/2010";

    /// <summary>The worst row of a method decides.</summary>
    private static readonly string[] WorstFirst = ["notSimulated", "flaky", "alwaysFailing", "stable", "skipped"];

    private readonly Workplace _here = new();

    [Theory]
    [InlineData("Xunit2")]
    [InlineData("Xunit3")]
    [InlineData("NUnit")]
    [InlineData("MSTest")]
    public async Task A_test_has_the_result_that_dotnet_test_gives_it(string framework)
    {
        var project = Apps.Source($"Suites/{framework}");
        var simulated = Workplace.RunsIn(
            await _here.Lab(1, "simulate", "--tests", project, $"--filter={Filter}", "--runs=1", "--stall=0", "--threads=1", "--json"));

        var report = Path.Combine(_here.Folder, "real.trx");
        await _here.Run(1, DotnetTest(project, framework, Filter, "--logger", $"trx;LogFileName={report}"));

        var real = ByMethod(ResultsIn(XDocument.Load(report)));
        var own = ByMethod(simulated.Select(test => ((string)test["name"]!, (string)test["status"]!)));
        Assert.True(real.Count >= 14, string.Join(", ", real.Keys));

        // dotnet test does not mention an explicit test of NUnit.
        Assert.All(real.Keys.Union(own.Keys), name => Assert.Equal(real.GetValueOrDefault(name, "skipped"), own.GetValueOrDefault(name)));
    }

    [Fact]
    public async Task An_exception_on_another_thread_fails_both_ways()
    {
        const string filter = "FullyQualifiedName~Suite.Crashes";
        var project = Apps.Source("Suites/Xunit2");
        var simulated = await _here.Lab(1, "simulate", "--tests", project, $"--filter={filter}", "--runs=1", "--threads=1");
        var real = await _here.Run(1, DotnetTest(project, "Xunit2", filter));
        Assert.Matches("(?s)always failing.*on another thread", simulated);
        Assert.Contains("on another thread", real, StringComparison.Ordinal);
    }

    public void Dispose() => _here.Dispose();

    /// <summary>The lab has built the project.</summary>
    private static ProcessStartInfo DotnetTest(string project, string framework, string filter, params string[] more) =>
        new("dotnet", ["test", Path.Combine(project, $"bin/Debug/net11.0/{framework}.Suite.dll"), "--filter", filter, .. more]);

    private static IEnumerable<(string Name, string Status)> ResultsIn(XDocument report) =>
        from result in report.Descendants(Trx + "UnitTestResult")
        join test in report.Descendants(Trx + "UnitTest") on (string?)result.Attribute("testId") equals (string?)test.Attribute("id")
        let method = test.Element(Trx + "TestMethod")!
        select ((string)method.Attribute("name")!, (string?)result.Attribute("outcome") switch
        {
            "Passed" when !HasFailedCleanUp(report, (string)method.Attribute("className")!) => "stable",
            "Passed" or "Failed" => "alwaysFailing",
            _ => "skipped",
        });

    /// <summary>Then dotnet test passes the tests of the class, and fails the whole run. The lab can only fail a test.</summary>
    private static bool HasFailedCleanUp(XDocument report, string type) => report.Descendants(Trx + "RunInfo")
        .Any(one => (string?)one.Attribute("outcome") == "Error" && Regex.IsMatch(one.Value, $@"{Regex.Escape(type)}(?![\w.])"));

    private static Dictionary<string, string> ByMethod(IEnumerable<(string Name, string Status)> results) => results
        .GroupBy(one => one.Name.Split('(', ' ')[0].Split('.')[^1], one => one.Status)
        .ToDictionary(rows => rows.Key, rows => WorstFirst.First(rows.Contains));
}
