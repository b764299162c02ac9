using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Mutants;

/// <summary>The catalogue of mutants. That none survives is for <c>lab mutants</c>; here, that the right ones pass where they are caught.</summary>
public sealed class MutantListTests
{
    /// <summary>These take more than a few seconds: <c>lab mutants</c> has them.</summary>
    private static readonly Set<string> Slow =
    [
        "raft:acknowledges-before-disk", "raft:truncates-on-stale-append", "raft:skips-up-to-date-check", "raft:forgets-its-term",
        "raft:changes-before-commit", "three-phase:backup-decides-at-once", "lease:forgets-the-fence", "tx:ignores-epochs",
        "ben-or:begins-anew", "paxos:forgets-its-promise", "multi-paxos:reuses-its-ballot",
        "pbft:forgets-what-prepared", "pbft:trusts-the-new-primary", "raft:obeys-old-terms",
    ];

    public static TheoryData<string> Quick() =>
        [.. AlgorithmIndex.Mutants.Where(mutant => mutant.Check is not null).Select(mutant => mutant.Family.Name).Except(Slow)];

    [Theory]
    [MemberData(nameof(Quick))]
    [Trait("Tier", "Weekly")]
    public void The_checker_catches_it_and_the_right_one_passes_as_deep(string name)
    {
        var mutant = AlgorithmIndex.Mutants.Single(mutant => mutant.Family.Name == name);
        var caught = MutantMatrix.ByChecker(mutant, CancellationToken.None)!;
        Assert.Contains(caught.Property, mutant.Breaks);
        Assert.True(caught.Steps > 0);
        var right = MutantMatrix.RightOne(CheckFamily.Find(AlgorithmIndex.Known, AlgorithmIndex.OriginalOf(mutant)).Family!, mutant, caught.Steps);
        Assert.Null(right.Failure);
        Assert.DoesNotContain(right.Verdicts, verdict => verdict.Kind == VerdictKind.Violated);
    }

    [Fact]
    public void Each_has_a_name_of_its_own_and_says_what_it_gives_up_and_where()
    {
        Assert.Equal(AlgorithmIndex.Mutants.Count, AlgorithmIndex.Mutants.Select(mutant => mutant.Family.Name).Distinct().Count());
        Assert.All(AlgorithmIndex.Mutants, mutant =>
        {
            Assert.EndsWith($":{mutant.Name}", mutant.Family.Name, StringComparison.Ordinal);
            Assert.EndsWith(".", mutant.GivesUp.TrimEnd(')'), StringComparison.Ordinal);
            Assert.Matches(@"^[A-Z]\w+\.\w+(\.\w+)?( and [\w.]+)*$", mutant.Where);
            Assert.NotEmpty(mutant.Breaks);
            var arguments = CheckFamily.ArgumentsOf(mutant.Family.Name, mutant.Family.Parameters, new Dictionary<string, int>());
            var properties = mutant.Family.With().Properties.AddRange(AlgorithmIndex.Family(mutant.Family.Name).Promises(arguments))
                .AddRange(mutant.Check is { } setting ? mutant.Family.With(setting.Values).Properties : [])
                .Select(property => property.Name).Append(Mutant.Linearizability).Append(Mutant.Isolation);
            Assert.All(mutant.Breaks, broken => Assert.Contains(broken, properties));
        });
    }

    /// <summary>A mutant is called after its class: one that is renamed has another name, and scripts have the old one.</summary>
    [Theory]
    [InlineData("agreement", "believes-the-last does-as-he-thinks takes-their-word wants-all")]
    [InlineData("ben-or", "begins-anew decides-on-one falls-on-its-edge half-is-enough throws-the-coin-anyway")]
    [InlineData("campaign", "takes-his-word thinks-otherwise uses-what-comes-late waits-for-all-accounts")]
    [InlineData("commit", "aborts-in-doubt commits-in-doubt commits-on-a-majority forgets-before-all-know forgets-its-decision forgets-its-refusal forgets-its-vote holds-nothing never-asks-again presumes-too-early")]
    [InlineData("crdt", "collects-tombstones-early gossips-once no-tie-break sums-at-merge")]
    [InlineData("first-come", "does-not-wait doubts-the-vote tells-one")]
    [InlineData("generals", "believes-the-last keeps-his-order-on-a-tie takes-his-word tells-nobody")]
    [InlineData("lai-yang", "does-not-count sends-white")]
    [InlineData("multi-paxos", "accepts-below-its-promise applies-retries-again executes-over-a-gap forgets-its-promise keeps-silent learns-too-early leaves-gaps makes-up-a-value never-asks prepares-the-last-slot-only quorum-of-half reads-at-once reuses-its-ballot shares-its-numbers takes-its-own-value")]
    [InlineData("paxos", "accepts-below-its-promise asks-acceptors-only forgets-its-promise learns-too-early makes-up-a-value never-asks quorum-of-half reuses-its-ballot shares-its-numbers takes-its-own-value tells-proposers-once")]
    [InlineData("paxos-duel", "gives-up")]
    [InlineData("ping-pong", "counts-repetitions")]
    [InlineData("raft", "acknowledges-before-disk applies-retries-again changes-before-commit counts-old-terms forgets-its-term forgets-its-vote forgets-sessions reads-at-once skips-prevlog-check skips-up-to-date-check takes-pieces-behind-holes truncates-on-stale-append")]
    [InlineData("rotating-coordinator", "decides-on-any hears-only-itself keeps-its-estimate makes-up-a-value says-nothing")]
    [InlineData("signed-generals", "believes-any-signature keeps-to-his-own-order overlooks-surplus-signatures passes-nothing-on")]
    [InlineData("snapshot", "drops-channel-state finds-no-work-in-channels records-after-its-marker sends-before-marker sends-no-markers")]
    [InlineData("termination", "answers-who-asked-later looks-at-processes-only looks-once")]
    [InlineData("wait-for-all", "adds-up tells-one waits-for-all-but-one")]
    public void Released_names_stay(string family, string names) => Assert.Empty(
        names.Split(' ').Except(AlgorithmIndex.Mutants.Where(mutant => AlgorithmIndex.OriginalOf(mutant) == family).Select(mutant => mutant.Name)));

    [Fact]
    public void A_survivor_is_told_with_its_type_and_what_it_overrides()
    {
        var text = new StringWriter();
        var mutant = AlgorithmIndex.Mutants.Single(mutant => mutant.Family.Name == "raft:forgets-its-vote");
        new MutantsView(new PlainRenderer(text, text), json: false).Show([new MatrixRow(mutant, new Dictionary<Instrument, Catch>())], []);
        Assert.Contains(
            "raft:forgets-its-vote survives: Raft.RaftMutants.ForgetsItsVote overrides Raft.RaftServer.RecordVote.", text.ToString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("mutants no-such", 2)]
    [InlineData("mutants raft:no-such", 2)]
    [InlineData("mutants raft --by luck", 2)]
    [InlineData("mutants ping-pong", 0)]
    [InlineData("mutants wait-for-all --json", 0)]
    [InlineData("mutants raft:reads-at-once --by checker", 1)]
    public async Task The_exit_code_tells_what_was_found(string line, int code) =>
        Assert.Equal(code, await LabCommandLine.Run(line.Split(' '), new StringWriter()));

    [Fact]
    public void A_mutant_that_might_have_been_caught_is_undecided()
    {
        var mutant = AlgorithmIndex.Mutants[0];
        var (caught, survives, undecided) = (Row(mutant.Breaks.First(), null), Row(null, null), Row(null, "It took too long."));
        Assert.Equal(0, MutantsCommand.ExitOf([caught]));
        Assert.Equal(1, MutantsCommand.ExitOf([survives, caught]));
        Assert.Equal(3, MutantsCommand.ExitOf([undecided, caught]));
        Assert.Equal(1, MutantsCommand.ExitOf([undecided, survives]));

        MatrixRow Row(string? property, string? doubt) => new(
            mutant, new Dictionary<Instrument, Catch> { [Instrument.Judge] = new(property, 0, "", TimeSpan.Zero) { Doubt = doubt } });
    }
}
