using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Lab;
using ActorLab.Tests.Released;
using ActorLab.Workbench;

namespace ActorLab.Tests.Verdicts;

/// <summary>Every result for programs has the field <c>verdict</c>, which agrees with the exit code.</summary>
public sealed class JsonVerdictTests : IDisposable
{
    private static readonly (string Command, string Arguments, string Verdict, int Exit)[] Table =
    [
        ("check", "commit", "holds", 0),
        ("check", "raft --max-states 10", "undecided", 3),
        ("check", "paxos --valency --max-states 10", "undecided", 3),
        ("check locks", "--max-states 2", "undecided", 3),
        ("simulate", "raft --time 4s --faults none", "holds", 0),
        ("simulate", "raft --time 4s --faults none --runs 2", "holds", 0),
        ("mutants", "snapshot:drops-channel-state --any", "holds", 0),
        ("judge", "set.edn", "broken", 1),
        ("judge isolation", "txn.edn", "broken", 1),
        ("judge linearizable", "register.edn --model register", "broken", 1),
    ];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorlab-test-");

    public static IEnumerable<object[]> Rows() =>
        Table.Select(row => new object[] { $"{row.Command} {row.Arguments}", row.Verdict, row.Exit });

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [MemberData(nameof(Rows))]
    [Trait("Tier", "CI")]
    public async Task A_command_ends_with_its_verdict(string line, string verdict, int exit)
    {
        WriteHistory("set.edn", ("add", "1", "1"), ("read", "nil", "[2]"));
        WriteHistory("register.edn", ("write", "1", "1"), ("read", "nil", "2"));
        WriteHistory("txn.edn", ("txn", "[[:append :x 1]]", "[[:append :x 1]]"), ("txn", "[[:r :x nil]]", "[[:r :x [1 1]]]"));
        var start = OwnProgram.StartInfo([.. line.Split(' '), "--json"]);
        start.WorkingDirectory = _folder.FullName;

        var said = await Said.By(start);

        Assert.True(said.Exit == exit, said.Text);
        var json = Assert.Single(said.Text.Split('\n'), text => text.StartsWith('{'));
        Assert.Equal(verdict, (string?)JsonNode.Parse(json)!["verdict"]);
    }

    /// <summary>These are the lines of <c>test</c>, <c>simulate --app</c> and <c>grade</c>, which are too slow to run here.</summary>
    [Theory]
    [InlineData(VerdictKind.Holds, "holds", 0)]
    [InlineData(VerdictKind.Violated, "broken", 1)]
    [InlineData(VerdictKind.Undecided, "undecided", 3)]
    public void The_record_of_a_run_and_a_grade_have_it_too(VerdictKind verdict, string word, int exit)
    {
        var run = TestRecord.NotMade("raft", 1, "", "") with { Verdict = verdict };
        var grade = new Grade("task", [new PartGrade("part", "check", "", 1).As(verdict, "")]);

        Assert.Equal(word, verdict.ToWord());
        Assert.All(
            [JsonNode.Parse(run.ToJson())!, JsonNode.Parse(grade.ToJson())!],
            json => Assert.Equal((word, exit), ((string)json["verdict"]!, (int)json["exit"]!)));
    }

    [Fact]
    public void No_command_with_json_is_left_out()
    {
        string[] tested = [.. Table.Select(row => row.Command), .. PlainJudges.All.Select(judge => $"judge {judge.Name}"), "test", "grade"];
        var judging = LabCommandLine.Build("", AlgorithmIndex.Known).Subcommands.Where(one => one.Name is not ("status" or "experiment"));

        Assert.Empty(judging.SelectMany(command => WithJson(command, command.Name)).Except(tested));

        static IEnumerable<string> WithJson(System.CommandLine.Command command, string name) => command.Subcommands
            .SelectMany(below => WithJson(below, $"{name} {below.Name}"))
            .Concat(command.Options.Where(option => option.Name == "--json").Select(_ => name));
    }

    [Fact]
    public void The_console_sends_it_with_the_exit_code()
    {
        var exit = new Output.Exit(1) { Verdict = "undecided" };
        Assert.Equal("""{"exit":1,"verdict":"undecided"}""", OutputJson.Write(exit).ToJsonString());
        Assert.Equal(exit, OutputJson.Read("""{"exit":1,"verdict":"undecided"}"""u8));
    }

    [Theory]
    [InlineData("NotJudged", "undecided")]
    [InlineData("NotJudged Holds", "holds")]
    [InlineData("Holds Undecided", "undecided")]
    [InlineData("Undecided Violated Holds", "broken")]
    public void The_worst_part_decides(string parts, string whole) =>
        Assert.Equal(whole, parts.Split(' ').Select(Enum.Parse<VerdictKind>).Worst().ToWord());

    private void WriteHistory(string name, params (string F, string Call, string Reply)[] operations) => File.WriteAllLines(
        Path.Combine(_folder.FullName, name),
        operations.Select(one => $$"""
            {:process 0 :type :invoke :f :{{one.F}} :value {{one.Call}} }
            {:process 0 :type :ok :f :{{one.F}} :value {{one.Reply}} }
            """));
}
