using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Tests.Released;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>A command that gets the wrong kind of file, or a near miss, names the right one.</summary>
public sealed class NearMissTests : IDisposable
{
    private static readonly string[] Commands =
    [
        "replay", "diagram", "replay-game", "judge isolation", "judge linearizable --model register", "judge linearizable", "judge echo", "simulate raft --plan",
        "simulate", "check",
    ];

    private readonly string _transactions = Path.GetTempFileName();

    public void Dispose() => File.Delete(_transactions);

    [Theory]
    [InlineData("files/counterexample-mutant.json", "replay", "lab replay FILE")]
    [InlineData("files/run-clean.json", "replay", "lab replay FILE")]
    [InlineData("files/staged-figure8.json", "replay", "lab replay FILE")]
    [InlineData("files/recording/n1/raft.recording.jsonl", "replay", "lab replay FILE")]
    [InlineData("data/two", "replay", "lab replay FILE")]
    [InlineData("files/picture.jsonl", "diagram", "lab diagram FILE")]
    [InlineData("files/trace.ndjson", "diagram", "lab diagram FILE")]
    [InlineData("files/plan-cluster.json", "simulate raft --plan", "--plan FILE or lab pbm fault run FILE")]
    [InlineData("files/history-queue.edn", "judge linearizable", "lab judge linearizable FILE --model queue")]
    [InlineData("files/history-store.jsonl", "judge linearizable", "lab judge linearizable FILE --model kv-store")]
    [InlineData("files/settings.hocon", "up", "lab up --hocon FILE")]
    [InlineData("files/console.pbm", "pbm", "lab pbm < FILE")]
    public Task Every_other_command_names_the_right_one(string file, string right, string advice) => AssertAdvice(Path.Combine(Said.Folder, file), right, advice);

    [Theory]
    [InlineData("{:process 0 :type :invoke :f :txn :value [[:r :x nil]]}", "judge isolation", "lab judge isolation FILE")]
    [InlineData("w(1,1,0,0)", "judge isolation", "lab judge isolation FILE")]
    [InlineData("{\"delays\": [], \"cases\": []}", "replay-game", "lab replay-game FILE")]
    public async Task Whatever_the_file_is_called(string text, string right, string advice)
    {
        await File.WriteAllTextAsync(_transactions, text);
        await AssertAdvice(_transactions, right, advice);
    }

    [Fact]
    public async Task JSON_of_another_kind_is_not_taken_for_settings() => Assert.Contains(
        "is a fault plan", await Refusal(["up", "--port", "0", "--hocon", Path.Combine(Said.Folder, "files", "plan-cluster.json")]), StringComparison.Ordinal);

    [Fact]
    public void The_console_knows_a_file_by_its_text() => Assert.StartsWith(
        "This is a schedule of steps: lab replay FILE", FileKind.MismatchOfText("""{"scenario": "raft", "steps": []}""", "--plan"), StringComparison.Ordinal);

    [Theory]
    [InlineData("stop", "Did you mean down?")]
    [InlineData("kill n1", "lab pbm node kill n1")]
    [InlineData("node kill n1", "lab pbm node kill n1")]
    [InlineData("judge linearizability h.edn", "Did you mean linearizable?")]
    [InlineData("judge isolation h.edn --timeout 1s", "Did you mean --time-limit?")]
    public async Task A_near_miss_of_lab_names_the_right_words(string line, string advice) =>
        Assert.Contains(advice, await Refusal(line.Split(' ')), StringComparison.Ordinal);

    [Theory]
    [InlineData("raft set a 1", "Did you mean put?")]
    [InlineData("kill n1", "Did you mean node kill?")]
    [InlineData("raft kill n1", "Did you mean node kill? Known: get, put, status.")]
    [InlineData("put a 1", "Did you mean raft put or paxos put?")]
    [InlineData("node status", "Did you mean list?")]
    [InlineData("check raft", "Did you mean lab check, in the shell?")]
    public void A_near_miss_of_pbm_names_the_right_words(string line, string advice)
    {
        var palettes = new PaletteSet([Palette("raft", "get", "put", "status"), Palette("paxos", "put"), Palette("node", "kill", "list")]);
        Assert.Contains(advice, Assert.Throws<BadInput>(() => CommandLine.Parse(line.Split(' '), palettes)).Message, StringComparison.Ordinal);

        static Palette Palette(string name, params string[] commands) => new(name, "", [.. commands.Select(command => new Command(command, ""))]);
    }

    private static async Task AssertAdvice(string path, string right, string advice)
    {
        foreach (var command in Commands.Where(command => !$"{command} ".StartsWith($"{right} ", StringComparison.Ordinal)))
        {
            var sentence = await Refusal([.. command.Split(' '), path]);
            Assert.True(sentence.Contains(advice.Replace("FILE", DiagramOutputs.Quoted(path), StringComparison.Ordinal), StringComparison.Ordinal), $"{command}: {sentence}");
        }
    }

    private static async Task<string> Refusal(string[] arguments)
    {
        var error = new StringWriter();
        Assert.Equal(ExitCode.BadInput, await LabCommandLine.Run(arguments, error));
        return Assert.Single(error.ToString().TrimEnd().Split('\n'));
    }
}
