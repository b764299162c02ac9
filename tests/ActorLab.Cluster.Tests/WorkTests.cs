using ActorLab.Checking;
using ActorLab.Tests.Works;

namespace ActorLab.Cluster.Tests;

/// <summary>Works of roles on real nodes: off their actors' threads, given up when somebody was faster, forgotten in a crash.</summary>
public sealed class WorkTests : IDisposable
{
    private const int Bits = 16;

    private readonly TemporaryFolder _folder = new();
    private readonly Scenario _scenario = Miner.Of(2, Bits);

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_search_ends_when_somebody_else_was_faster_and_the_recording_replays()
    {
        // Which of them is faster is in the data: how far each has to search.
        var far = new[] { "n1", "n2" }.OrderBy(node => new NonceSearch(new NodeId(node), Bits).End(long.MaxValue)!.Value.Slices).ToArray();
        await using (var cluster = await Start())
        {
            Mine(cluster, far[1]);
            await Eventually.True(() => StateOf(cluster, far[1]).Search is not null, "the slow one searches");
            Mine(cluster, far[0]);
            await Eventually.True(() => far.All(node => StateOf(cluster, node).By is not null), "both know of a number");
        }

        var files = far.Select(node => RecordingFile.Load(ToyCluster.RecordingOf(_folder.Path, node))).ToList();
        var result = Conformance.Replay(_scenario, files, draws: true);
        Assert.True(result.Passed, $"{result.Difference} {result.Failure}");
        var ends = files.SelectMany(file => file.Lines).Select(line => line.Line).OfType<RecordedLine.Turn>().Where(turn => turn.Input == TurnInput.Finish).ToList();
        Assert.InRange(ends.Count, 1, 2);

        var unasked = files.Select(file => file with
        {
            Lines = [.. file.Lines.Where(line => line.Line is not RecordedLine.Turn { Input: TurnInput.Operation })
                .Select(line => line.Line is RecordedLine.Turn { Number: > 1 } turn ? (line.Number, turn with { Number = turn.Number - 1 }) : line)],
        }).ToList();
        Assert.Contains("NonceSearch finishes but is not running", Conformance.Replay(_scenario, unasked).Difference!.What, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task A_crash_forgets_a_search()
    {
        await using (var cluster = await Start())
        {
            Mine(cluster, "n1");
            Tell(cluster, "n1", new MinerMessage.Break());
            await Eventually.True(() => cluster["n1"].Find(_scenario.Name)!.Role("miner") is { Running: true, Incarnation: > 1 }, "it boots again");
            Assert.Null(StateOf(cluster, "n1").Search);
            Mine(cluster, "n1");
            await Eventually.True(() => StateOf(cluster, "n1").By is not null, "it finds a number");
        }

        var file = RecordingFile.Load(ToyCluster.RecordingOf(_folder.Path, "n1"));
        Assert.Single(file.Lines, line => line.Line is RecordedLine.Turn { Input: TurnInput.Finish, Incarnation: 2 });
        Assert.DoesNotContain(file.Lines, line => line.Line is RecordedLine.Turn { Input: TurnInput.Finish, Incarnation: 1 });
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Behind_a_gate_a_search_ends_when_it_is_told_to()
    {
        await using var cluster = await Start(new() { ["actorlab.gates"] = "on" });
        Mine(cluster, "n1");
        await Eventually.True(() => StateOf(cluster, "n1").Search is not null, "it searches");
        Assert.Contains("Running: NonceSearch.", await Do(cluster, new GateCommand.Finish("another")), StringComparison.Ordinal);
        Assert.Null(await Do(cluster, new GateCommand.Finish(nameof(NonceSearch))));
        Assert.Equal(new NodeId("n1"), StateOf(cluster, "n1").By);
    }

    /// <summary>Of one processor a tenth, with some slack for what the machine does beside.</summary>
    [Fact]
    public async Task A_bench_takes_no_more_than_its_share()
    {
        var over = new TaskCompletionSource<WorkUnderWay>(TaskCreationOptions.RunContinuationsAsynchronously);
        var began = System.Diagnostics.Stopwatch.GetTimestamp();
        new WorkBench(0.1).Begin(new Spinning(TimeSpan.Zero), over.SetResult);
        Assert.Null((await over.Task.WaitAsync(ToyCluster.Limit)).Error);
        Assert.True(System.Diagnostics.Stopwatch.GetElapsedTime(began) >= Spinning.All * 8, "it took more");
    }

    /// <summary>Keeps a processor busy for a while: no work for a role, since it reads a clock.</summary>
    private sealed record Spinning(TimeSpan Done) : IWork
    {
        public static readonly TimeSpan All = TimeSpan.FromMilliseconds(50);

        public bool IsDone => Done >= All;

        public IWork Continue()
        {
            var began = System.Diagnostics.Stopwatch.GetTimestamp();
            while (System.Diagnostics.Stopwatch.GetElapsedTime(began) < TimeSpan.FromMilliseconds(1))
            {
                Thread.SpinWait(100);
            }

            return new Spinning(Done + TimeSpan.FromMilliseconds(1));
        }
    }

    private Task<ToyCluster> Start(Dictionary<string, string>? settings = null) =>
        ToyCluster.Start(["n1", "n2"], null, settings: settings, recordings: _folder.Path, scenario: _scenario);

    private void Mine(ToyCluster cluster, string node) => Tell(cluster, node, new MinerMessage.Mine());

    private void Tell(ToyCluster cluster, string node, MinerMessage message) =>
        _ = cluster[node].Find(_scenario.Name)!.Operations.SubmitAsync("miner", _ => message, TimeSpan.FromMilliseconds(1));

    private MinerState StateOf(ToyCluster cluster, string node) =>
        cluster[node].Find(_scenario.Name)!.Role("miner")!.DurableState as MinerState ?? new MinerState(null, null, null);

    private Task<string?> Do(ToyCluster cluster, GateCommand command)
    {
        RoleDirectory.Of(cluster.System("n1")).ActorOf(_scenario.Name, Address.Parse("n1/miner"))!.Tell(command, Akka.Actor.ActorRefs.NoSender);
        return command.Done.WaitAsync(ToyCluster.Limit);
    }
}
