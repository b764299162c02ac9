using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Programs;
using Command = System.CommandLine.Command;

namespace ActorLab.Tests.Lab;

public sealed class MaelstromSwitchesTests
{
    [Fact]
    public void The_defaults_are_those_of_Maelstrom()
    {
        var order = Read("--bin x");
        var options = ProgramOf(order).Options;

        Assert.Equal(("lin-kv", "n1 n2 n3 n4 n5", 5), (options.Name, string.Join(' ', options.Nodes), options.Concurrency));
        Assert.Equal((60, 5, 1), (order.Request.Time.TotalSeconds, order.Lab.Rate, order.Count));
        Assert.Empty(order.Lab.PlanFor(order.Request).Schedule);
    }

    [Fact]
    public void Flags_take_either_form_and_the_last_counts()
    {
        var order = Read("-w echo --workload=broadcast --bin=x first --nodes a,b --node-count=11 --concurrency 2n --rate 0.5 --latency 7 "
            + "--latency-dist exponential --no-ssh --username me --seed 3 --nemesis kill,pause -- --help  @file");
        var program = ProgramOf(order);

        Assert.Equal(("broadcast", "n10", 22), (program.Options.Name, program.Options.Nodes[^1].Name, program.Options.Concurrency));
        Assert.Equal(new Latency(TimeSpan.FromMilliseconds(7), LatencyShape.Exponential), program.Latency);
        Assert.Equal(["first", "--help", "", "@file"], program.Arguments);
        Assert.Contains(order.Lab.PlanFor(order.Request).Schedule, fault => fault.Action is FaultAction.Pause);
        Assert.EndsWith("--nemesis kill,pause --seed 4 -- first --help '' @file", order.Run(1).Command().Replace("'@file'", "@file"));
    }

    [Theory]
    [InlineData("10000000", 10_000_000)]
    [InlineData("9223372036854775807", int.MaxValue)]
    public void A_key_may_take_any_number_of_writes(string given, int used) =>
        Assert.Equal(used, ProgramOf(Read($"--bin x --max-writes-per-key {given}")).Options.MaxWritesPerKey);

    [Fact]
    public void A_flag_with_an_en_dash_goes_to_the_nodes_with_a_warning()
    {
        var order = Read("-w echo --bin x \u2013-nemesis partition");

        Assert.Equal(["\u2013-nemesis", "partition"], ProgramOf(order).Arguments);
        Assert.Empty(order.Lab.PlanFor(order.Request).Schedule);
        Assert.Contains("You probably mean --nemesis.", Assert.Single(order.Lab.Warnings));
    }

    [Theory]
    [InlineData("-w echo", "needs --bin")]
    [InlineData("--bin x --node-cuont 3", "--node-count")]
    [InlineData("--bin x -w kafak", "kafka")]
    [InlineData("--bin x --time-limit 1.5", "--time-limit needs a whole number")]
    [InlineData("--bin x --rate NaN", "--rate needs a number")]
    [InlineData("--bin x --concurrency n", "--concurrency needs")]
    [InlineData("--bin x --nemesis clock", "Unknown nemesis")]
    [InlineData("--bin x --faults clock", "share this machine's clock")]
    [InlineData("--bin x --nodes a,../b", "cannot name a node")]
    [InlineData("--bin x -n a -n a", "named twice")]
    [InlineData("--bin x --latency", "--latency needs a value")]
    public async Task Bad_arguments_end_with_254(string line, string words)
    {
        var error = new StringWriter();

        Assert.Equal(254, await LabCommandLine.Run(["maelstrom", "test", .. line.Split(' ')], error));
        Assert.Contains(words, error.ToString().ReplaceLineEndings(" "));
    }

    [Fact]
    public void The_flags_of_each_challenge_are_accepted() =>
        Assert.All(Challenge.All.SelectMany(challenge => challenge.Runs),
            flags => Assert.Empty(ProgramOf(Read($"{flags} --bin x")).Arguments));

    private static ProgramRequest ProgramOf(MaelstromOrder order) => Assert.IsType<ProgramRequest>(order.Request.UserCode);

    private static MaelstromOrder Read(string line)
    {
        var parsed = MaelstromSwitches.AddTo(new Command("test")).Parse(ProgramSwitches.Fold(line.Split(' ')));
        Assert.Empty(parsed.Errors);
        return MaelstromSwitches.Read(
            parsed, new TestView(Renderers.For(new PbmIo(TextReader.Null, TextWriter.Null, TextWriter.Null), false), false));
    }
}
