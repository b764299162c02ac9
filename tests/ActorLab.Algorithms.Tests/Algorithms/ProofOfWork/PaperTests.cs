using ActorLab.Algorithms.Blocks;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Core;
using ActorLab.Simulation;
using static ActorLab.Algorithms.Nakamoto.ChainCommand;

namespace ActorLab.Tests.Nakamoto;

public sealed class PaperTests
{
    private static readonly NodeId N1 = new("n1"), N2 = new("n2");
    private static readonly ChainScenario Two = new(NodeId.Range(2), ChainScenario.Easy with { Period = int.MaxValue }) { IsAuto = false, Slice = 1000 };

    private readonly SimulationRun _run = new(Two.Build(), new SimulationOptions { VirtualTime = TimeSpan.FromHours(1) });
    private long _operations;

    [Fact]
    public void Section_9_a_payment_combines_coins_and_returns_change()
    {
        Ask(N1, new Pay("bob", "alice", 30), new Pay("alice", "carol", 120), new Mine());
        var payment = On(N2).Tree.Head.Value.Payments[1];
        Assert.Equal((2, 10), (payment.Inputs.Count, payment.Change));
        Assert.Equal([10, 70, 220, 50], ChainRules.Users.Add("n1").Select(On(N2).Chain.BalanceOf));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(BlockTree.Batch + 6)]
    public void Section_5_healing_returns_one_payment_and_undoes_the_others(int depth)
    {
        _run.Strike(new FaultAction.Cut(Partition.Isolate(Two.Nodes, N1)));
        Ask(N1, [new Pay("carol", "n2", 5), new Pay("alice", "bob", 60), .. Enumerable.Repeat(new Mine(), depth), new Pay("n1", "bob", 50)]);
        Ask(N2, [new Pay("alice", "carol", 70), .. Enumerable.Repeat(new Mine(), depth + 1)]);
        _run.Strike(new FaultAction.Heal());
        _run.RunFor(TimeSpan.FromSeconds(1));

        var change = Assert.Single(On(N1).Reorganisations);
        Assert.Equal((0, depth, depth + 1), (change.Fork, change.Dropped, change.Adopted));
        Assert.Equal(["alice", "n1"], change.Gone.Select(payment => payment.From));
        Ask(N2, new Mine());
        Assert.Equal(Assert.Single(change.Returned), Assert.Single(On(N1).Tree.Head.Value.Payments));

        var before = On(N1).Chain;
        _run.Strike(new FaultAction.Crash(N1));
        _run.Strike(new FaultAction.Restart(N1));
        Ask(N1, new ShowForks());
        Assert.Equal(before, On(N1).Chain);
    }

    [Fact]
    public void Section_4_the_difficulty_follows_the_hash_power()
    {
        var run = new SimulationRun((Two with { Difficulty = ChainScenario.Easy, IsAuto = true, Slice = 4 }).Build(), new() { VirtualTime = TimeSpan.FromHours(1) });
        Assert.True(run.RunUntil(world => HeightIn(world) >= 65, TimeSpan.FromMinutes(1)));
        run.RunFor(100 * ChainScenario.Easy.Spacing);
        Assert.InRange(HeightIn(run.World) - 65, 70, 130); // 800 at the first target

        static int HeightIn(IWorld world) => world.All<MinerState>().Max(miner => miner.State.Tree.Head.Height);
    }

    [Theory]
    [InlineData("bytes")]
    [InlineData("must have")]
    [InlineData("future")]
    [InlineData("merkle")]
    [InlineData("coinbase")]
    [InlineData("already spent")]
    [InlineData("add up")]
    [InlineData("not signed")]
    public void Section_5_work_does_not_make_a_bad_block_valid(string reason)
    {
        var miner = Two.MinerOn(N1);
        var payment = miner.Wallet.Sign(new Pay("alice", "bob", 1), On(N1).Chain.Coins);
        var good = miner.Rules.Candidate(On(N1), N1, 0);
        var bad = reason switch
        {
            "bytes" => miner.Rules.Candidate(On(N1), N1, 0, ChainRules.MaxBlockBytes),
            "must have" => good with { Header = good.Header with { Bits = Difficulty.BitsFor(256) } },
            "future" => good with { Header = good.Header with { Time = 1000 } },
            "coinbase" => good with { Coinbase = good.Coinbase with { Reward = 51 } },
            "add up" => good with { Payments = [payment with { Change = 100 }] },
            "not signed" => good with { Payments = [payment with { To = "carol" }] },
            _ => good with { Payments = [payment, payment] },
        };
        bad = NonceSearch.Solve(reason == "merkle" ? bad : bad.Sealed());
        Assert.Contains(reason, miner.Rules.Refusal(bad, On(N1).Chain, 0), StringComparison.Ordinal);
        _run.Operate(Miner.At(N1), new ChainMessage.NewBlocks([bad]));
        Ask(N1, new ShowForks());
        Assert.Empty(On(N1).Disk.Blocks);
    }

    [Fact]
    public void A_head_from_the_future_can_be_extended()
    {
        var rules = Two.MinerOn(N1).Rules;
        var head = rules.Candidate(On(N1), N1, now: 1000);
        var state = On(N1) with { Chain = rules.Genesis.Add(head).SwitchTo(head.Header.Hash) };
        Assert.Null(rules.ContentRefusal(rules.Candidate(state, N1, now: 0), state.Chain, now: 0));
    }

    [Fact]
    public void A_bad_command_is_refused_and_starts_nothing()
    {
        Ask(N1, new Pay("alice", "bob", 1));
        (ChainCommand Command, string Reason)[] cases =
        [
            (new Pay("alice", "bob", 100), "only 99"), (new Pay("alice", "bob", 1, "000000:0"), "twice"), (new Pay("alice", "eve", 1), "no account"),
            (new Pay("n2", "bob", 1), "--node n2"), (new Mine(Padding: 20_000), "limit"), (new Mine(Bits: 0xffffffff), "must have"),
        ];
        Assert.All(cases, one =>
        {
            var step = RoleBinding.Of(Two.MinerOn(N1)).Receive(On(N1), Address.Outside, new Invoke(9, one.Command), new(Miner.At(N1), null!, () => default));
            var end = step.Effects.Select(effect => Assert.IsType<Effect.Report>(effect).Event).OfType<HistoryEvent.Completed>().Single();
            Assert.Same(On(N1), step.State);
            Assert.Contains(one.Reason, end.Reason, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void A_restart_keeps_what_a_user_said_about_mining()
    {
        foreach (var isOn in (bool[])[true, false])
        {
            Ask(N1, new Auto(isOn));
            _run.Strike(new FaultAction.Crash(N1));
            _run.Strike(new FaultAction.Restart(N1));
            _run.RunFor(TimeSpan.FromMilliseconds(100));
            Assert.Equal(isOn, On(N1).IsAuto);
        }
    }

    private MinerState On(NodeId node) => (MinerState)_run.World.StateAt(Miner.At(node));

    private void Ask(NodeId node, params ChainCommand[] commands)
    {
        foreach (var command in commands)
        {
            _run.Operate(Miner.At(node), new Invoke(++_operations, command));
            _run.RunFor(TimeSpan.FromMilliseconds(100));
            Assert.Null(_run.Violation);
        }
    }
}
