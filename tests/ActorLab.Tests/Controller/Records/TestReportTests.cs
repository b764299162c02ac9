using System.Xml.Linq;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;
using static ActorLab.Testing.Names;

namespace ActorLab.Tests.Runs;

public sealed class TestReportTests
{
    private const string Markup = "<img src=x>\u001b[31m\uffff";

    private static readonly TestRequest Request = new("raft", new Dictionary<string, string>(), 1, TimeSpan.FromSeconds(1));

    [Fact]
    public void Text_of_users_and_nodes_stays_text_on_the_page()
    {
        var result = ResultOf(new RunFinding(Markup, Basis.Turns, VerdictKind.Violated, Markup) { At = 10 });
        var record = TestRecord.Of(Request with { Name = Markup }, Markup, 1, result);

        var html = new TestPage(record, result, [new LogLine(0, Markup, Markup, Markup, Markup)], null).ToPage().ToHtml();

        Assert.Contains("&lt;img src=x&gt;", html);
        Assert.DoesNotContain("<img", html);
        Assert.DoesNotContain('\u001b', html);
    }

    [Fact]
    public void JUnit_counts_an_undecided_run_as_an_error()
    {
        var runs = new[] { VerdictKind.Holds, VerdictKind.Violated, VerdictKind.Undecided }.Select(verdict => RecordOf(verdict, Markup)).ToList();

        var suite = XDocument.Parse(JUnitFile.Of("lab test", runs).ToString()).Root!.Element("testsuite")!;

        Assert.Equal(["3", "1", "1"], new[] { "tests", "failures", "errors" }.Select(name => suite.Attribute(name)!.Value));
        Assert.Equal(["system-out", "failure", "error"], suite.Elements("testcase").Select(one => one.Elements().Single().Name.LocalName));
    }

    [Theory]
    [InlineData("ok ok", "")]
    [InlineData("ok A", "new: A")]
    [InlineData("B A", "new: A")]
    [InlineData("A ok A", "still there: A")]
    [InlineData("A ok", "gone: A")]
    [InlineData("A A ?", "still there: A")]
    public void The_list_tells_what_became_of_a_failure(string runs, string trend) => Assert.Equal(trend, TestTrend.Of(
    [
        .. runs.Split(' ').Select(word => RecordOf(word switch { "ok" => VerdictKind.Holds, "?" => VerdictKind.Undecided, _ => VerdictKind.Violated }, word)),
    ]).Text);

    [Fact]
    public void A_damaged_result_is_named_and_the_others_are_read()
    {
        var root = Directory.CreateTempSubdirectory("tests-");
        try
        {
            var (whole, damaged) = (root.CreateSubdirectory("raft/1").FullName, root.CreateSubdirectory("raft/2").FullName);
            TestFolder.WriteResult(RecordOf(VerdictKind.Violated, "A") with { Folder = whole });
            File.WriteAllText(Path.Combine(damaged, TestFolder.Result), "{\"name\": \"ra");
            var remarks = new List<string>();

            Assert.Equal("A", Assert.Single(TestFolder.Read(root.FullName, remarks.Add)).Failure);
            Assert.Contains(damaged, Assert.Single(remarks));
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }

    private static TestRecord RecordOf(VerdictKind verdict, string judge) =>
        TestRecord.Of(Request, "", 1, ResultOf(new RunFinding(judge, Basis.Turns, verdict, judge)));

    private static RunResult ResultOf(RunFinding finding) => new(
        Began: 0,
        new History([new HistoryOperation(new Address(n1, "client"), 1, Markup, 0, 20, Outcome.Ok, Markup)]),
        [new Bite(0, 30, "crash", Markup, Markup, DidBite: true)],
        HealedAt: 30,
        Recovery: null,
        [finding]);
}
