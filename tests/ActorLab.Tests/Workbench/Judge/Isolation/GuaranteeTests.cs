using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Isolation;

/// <summary>An algorithm says what it guarantees, and the hosts judge its histories accordingly.</summary>
public sealed class GuaranteeTests
{
    private static readonly Address Client = Address.Parse("n1/client");

    [Theory]
    [InlineData("", true)]
    [InlineData("serializable=1", false)]
    [InlineData("serializable=1 reads=1", true)]
    public void Checker_and_simulator_judge_the_level_that_is_claimed(string values, bool holds)
    {
        var explored = CheckFamily.Of(ToyDatabase.Family).With(ScenarioArguments.Read(values).ToDictionary(), new CheckWorld()).Check(new CheckOptions());
        Assert.Equal(holds ? VerdictKind.Holds : VerdictKind.Violated, explored.Verdicts.Single(verdict => verdict.Property.Name == Mutant.Isolation).Kind);

        var (scenario, options) = MutantMatrix.RunsOf(ToyDatabase.Family, new SimulatorSetting(values));
        var run = Simulator.Run(scenario, options with { Seed = 1 });
        Assert.Null(run.Verdicts.Single().Doubt);
        Assert.StartsWith(holds ? "nothing" : "G2-item (write skew) rules out serializable.", run.Violation?.Reason ?? "nothing", StringComparison.Ordinal);
    }

    [Fact]
    public void The_checker_knows_which_transactions_overlap()
    {
        Assert.Equal(VerdictKind.Violated, Verdict(IsolationLevel.StrongSnapshotIsolation, reads: 0));
        Assert.Equal(VerdictKind.Holds, Verdict(IsolationLevel.StrictSerializable, reads: 1));

        static VerdictKind Verdict(IsolationLevel level, int reads) => CheckFamily.Of(ToyDatabase.Family with { Guarantee = _ => new HistoryGuarantee.Isolated(level) })
            .With(new Dictionary<string, int> { ["reads"] = reads }, new CheckWorld()).Check(new CheckOptions()).Verdicts[0].Kind;
    }

    [Fact]
    public void A_mutant_is_caught_by_the_checker_and_by_the_judge()
    {
        var row = MutantMatrix.Row(ToyDatabase.Algorithm.Mutants[0], [Instrument.Checker, Instrument.Judge], seeds: 1, any: false, default);
        Assert.Equal([Mutant.Isolation, Mutant.Isolation], row.Catches.Values.Select(one => one.Property));
    }

    [Theory]
    [InlineData("toy", "", "satisfy snapshot-isolation")]
    [InlineData("check:toy:ignores-conflicts", "serializable=1", "satisfy serializable")]
    [InlineData("raft", "members=123", "at one moment")]
    [InlineData("paxos", "acceptors=123", "at one moment")]
    [InlineData("check:paxos", "", "no judge")]
    public void A_recording_gets_the_judge_of_its_algorithm(string scenario, string values, string claim) => Assert.Contains(
        claim,
        HistoryJudge.OnCluster([.. Classics.All, ToyDatabase.Algorithm], scenario, ScenarioArguments.Read(values).ToDictionary())?.Property.Claim ?? "no judge",
        StringComparison.Ordinal);

    [Fact]
    public void Own_commands_are_translated_and_what_cannot_be_judged_is_a_doubt()
    {
        var history = new History([Operation(1, "x", "0"), Operation(2, "x", "7"), Operation(3, "x", "0")]);
        Assert.Contains("is not a Txn", new IsolationJudge(new(IsolationLevel.Serializable)).Judge(history).Doubt, StringComparison.Ordinal);

        var judge = new IsolationJudge(new(IsolationLevel.Serializable)
        {
            Initial = Map.Of(("x", "0")),
            TxnOf = one => new Txn([TxnStep.Read((string)one.Command, (string?)one.Reply)]),
        });
        Assert.Equal(history.Operations[1].CompletedAt, judge.Judge(history).Fault?.At);
        Assert.True(judge.JudgePartial(history) is { Fault: null, Doubt: not null });
    }

    [Fact]
    public void Any_state_machine_can_be_judged_for_linearizability()
    {
        var judge = LinearizabilityJudge.Of(HistoryGuarantee.Linearizable.As(new Sum()));
        Assert.Equal(new HistoryJudgement(null) { Judged = 2 }, judge.Judge(new History([Operation(1, 2, 2), Operation(2, 3, 5)])));
        Assert.NotNull(judge.Judge(new History([Operation(1, 2, 2), Operation(2, 3, 3)])).Fault);
    }

    [Fact]
    public void Every_algorithm_names_its_paper() => Assert.All(Classics.All, algorithm => Assert.NotEmpty(algorithm.Paper));

    private static HistoryOperation Operation(int number, object command, object reply) =>
        new(Client, number, command, 2 * number, (2 * number) + 1, Outcome.Ok, reply);

    private sealed class Sum : IStateMachine<int, int, int>
    {
        public int Initial => 0;

        public (int State, int Reply) Apply(int state, int command) => (state + command, state + command);

        public Access AccessOf(int command) => Access.Write;

        public string? Refusal(int command) => null;

        public int SizeOf(int command) => sizeof(int);
    }
}
