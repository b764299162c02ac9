using ActorLab.Algorithms.Blocks;
using ActorLab.Algorithms.Casper;
using ActorLab.Algorithms.Signatures;
using ActorLab.Core;
using ActorLab.Simulation;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Tests.Casper;

public sealed class PaperTests
{
    private static readonly NodeId N1 = new("n1"), N2 = new("n2"), N3 = new("n3");
    private static readonly KeyRing Keys = new(NodeId.Range(3), StakeScenario.Name);

    private static readonly StakeOptions Options =
        new(NodeId.Range(3), Map.Of((N1, 100L), (N2, 300L)), TimeSpan.FromMilliseconds(200), Epoch: 2, Delay: 4, Slashes: true);

    private static readonly StakeRules Rules = new(Options, Keys.Public);

    private readonly SimulationRun _run = new(new StakeScenario(Options).Build(), SimulationOptions.Default);
    private long _operations;

    private ValidatorState State => (ValidatorState)_run.World.StateAt(Validator.At(N2));

    private Registry Registry => State.Registry;

    [PublishedFact]
    public void The_vote_pairs_of_the_vectors_come_out() => Assert.All(Nakamoto.VectorTests.Cases("ffg_votes"), one =>
    {
        var kept = new List<Vote>();
        foreach (var row in one["votes"]!.AsArray())
        {
            var vote = (Vote)new Vote(N1, new((int)row![1]!, default), new((int)row[2]!, Hash.Of($"{row[3]}"))).SignedBy(Keys.SignerOf(N1));
            var verdict = !vote.IsWellFormed ? "source-after-target" : kept.Contains(vote) ? "same" : kept.Any(vote.Doubles) ? "double"
                : kept.Any(vote.Surrounds) ? "surrounds" : kept.Any(old => old.Surrounds(vote)) ? "surrounded" : "ok";
            Assert.Equal((string)row[4]!, verdict);
            Assert.Equal(verdict is "double" or "surrounds" or "surrounded", kept.Any(old => IsProof(new TwoVotes(old, vote))));
            kept.AddRange(verdict == "ok" ? [vote] : []);
        }
    });

    [Fact]
    public void Proposers_are_drawn_by_stake() => Assert.InRange(Enumerable.Range(0, 4000).Count(slot => StakeRules.ProposerOf(Registry, slot) == N1), 900, 1100);

    [Theory]
    [InlineData("a double vote")]
    [InlineData("a surround vote")]
    [InlineData("an invalid block")]
    public void An_offence_costs_the_deposit_even_during_the_withdrawal_delay(string offence)
    {
        Ask(N1, new StakeCommand.Leave());
        Await(() => Registry.Members[N1].Unlocks is not null);
        Ask(N1, offence == "an invalid block" ? new StakeCommand.Forge() : new StakeCommand.VoteTwice(offence == "a surround vote"));
        Await(() => Registry.DepositOf(N1) == 0);
        Assert.Equal(offence, Assert.Single(State.Tree.Head.Value.Block.Transactions.OfType<Evidence>()).Offence);
        Await(() => Registry.Target.Epoch > Registry.Members[N1].Unlocks);
        Assert.InRange(Registry.Balances[N1], 900, 950);
    }

    [Theory]
    [InlineData("a double vote")]
    [InlineData("a surround vote")]
    [InlineData("an invalid block")]
    public void Neither_a_cut_nor_a_restart_hides_an_offence(string offence)
    {
        BehindACutAndBeforeARestart(N1, offence == "an invalid block" ? new StakeCommand.Forge() : new StakeCommand.VoteTwice(offence == "a surround vote"));
        Await(() => Registry.DepositOf(N1) == 0);
    }

    [Fact]
    public void Neither_a_cut_nor_a_restart_loses_a_deposit()
    {
        BehindACutAndBeforeARestart(N3, new StakeCommand.Join(1000));
        Await(() => Registry.Members.ContainsKey(N3));
    }

    [Fact]
    public void Section_3_joining_takes_two_dynasties()
    {
        Ask(N3, new StakeCommand.Join(1000));
        Await(() => Registry.Members.ContainsKey(N3));
        var included = Registry.Dynasty;
        Await(() => Registry.MayVote(N3));
        Assert.Equal(included + 2, Registry.Dynasty);
        Await(() => Registry.Dynasty == included + 4); // impossible without n3's votes
    }

    [Fact]
    public void Section_3_a_deposit_returns_after_the_delay_and_its_key_never_does()
    {
        Ask(N1, new StakeCommand.Leave());
        Await(() => Registry.Members[N1].End is not null);
        Assert.Equal(Registry.Dynasty + 2, Registry.Members[N1].End);
        Await(() => Registry.Members[N1].Unlocks is not null);
        var left = Registry.Target.Epoch;
        Await(() => Registry.Balances[N1] >= StakeRules.Endowment);
        Assert.Equal(left + Options.Delay, Registry.Target.Epoch);
        Assert.All<StakeTransaction>([new Deposit(N1, 1), new Deposit(N3, 1001), new Withdraw(N2), new Withdraw(N3)], one => Assert.NotNull(Registry.Refusal(one)));

        var before = State.Tree.Best;
        _run.Strike(new FaultAction.PowerCut());
        _run.Strike(new FaultAction.RestartAll());
        Await(() => Registry.Finalized.Epoch > left + Options.Delay);
        Assert.True(State.Tree.Follows(before.Last));
    }

    [Fact]
    public void Nobody_can_be_framed()
    {
        var slot = Enumerable.Range(1, 100).First(one => StakeRules.ProposerOf(Registry, one) == N1);
        var valid = Rules.Propose(Rules.Genesis, Rules.Genesis.Head.Hash, slot, N1, []).SignedBy(Keys.SignerOf(N1));
        var outOfTurn = new InvalidBlock((valid with { Proposer = N2 }).SignedBy(Keys.SignerOf(N2)));
        var vote = (Vote)new Vote(N1, new(0, default), new(1, default)).SignedBy(Keys.SignerOf(N1));
        Assert.True(IsProof(outOfTurn));
        Assert.True(IsProof(new InvalidBlock((valid with { Transactions = [new Withdraw(N2)] }).SignedBy(Keys.SignerOf(N1)))));
        Assert.False(IsProof(outOfTurn with { Validator = N1 }));
        Assert.False(IsProof(new InvalidBlock(valid)));
        Assert.False(IsProof(new InvalidBlock(valid with { Reward = 9 })));
        Assert.False(IsProof(new TwoVotes(vote, vote with { Target = new(1, valid.Hash) })));
    }

    private static bool IsProof(Evidence evidence) => Rules.IsAuthentic(evidence, Rules.Genesis, Rules.Genesis.Head.Hash);

    private void Ask(NodeId node, StakeCommand command) => _run.Operate(Validator.At(node), new Invoke(++_operations, command));

    private void BehindACutAndBeforeARestart(NodeId node, StakeCommand command)
    {
        _run.Strike(new FaultAction.Cut(Partition.Isolate(Options.Nodes, node)));
        _run.RunFor(TimeSpan.FromSeconds(3)); // long enough for a branch of its own
        Ask(node, command);
        _run.RunFor(TimeSpan.FromSeconds(1));
        _run.Strike(new FaultAction.Crash(node));
        _run.Strike(new FaultAction.Restart(node));
        _run.Strike(new FaultAction.Heal());
    }

    private void Await(Func<bool> condition) => Assert.True(_run.RunUntil(_ => condition(), TimeSpan.FromSeconds(10)) && _run.Violation is null, $"{_run.Violation}");
}
