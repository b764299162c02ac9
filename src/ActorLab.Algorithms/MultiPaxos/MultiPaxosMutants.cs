using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Paxos;
using ActorLab.Core;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>
/// Wrong variants, each of which a property must catch: those of single-decree Paxos, and those of the log of slots.
/// </summary>
public static class MultiPaxosMutants
{
    private static readonly Seq<string> Consistency = [MultiPaxosRecord.ChosenStays, MultiPaxosRecord.Consistency];

    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        OfAcceptor(
            options => new ForgetsItsPromise(options), "Section 2.2: an acceptor remembers its promise even if it fails and then restarts.",
            Consistency) with { Check = null, Simulate = Leaders(FaultMixes.Blinking) },
        OfLeader(
            (places, options) => new TakesItsOwnValue(places, options),
            "Section 2.2, P2c: a proposer takes the value of the highest-numbered proposal that it hears of.", Consistency),
        OfLeader(
            (places, options) => new ReusesItsBallot(places, options),
            "Section 2.5: a proposer remembers the highest number it used, and begins with a higher one.",
            [MultiPaxosRecord.OneValuePerBallot, .. Consistency]) with
        {
            Check = Slots("leaders=1 operations=2 crashes=1"),
            Simulate = Leaders(FaultMixes.Blinking),
        },
        OfLeader(
            (places, options) => new QuorumOfHalf(places, options),
            "Section 2.2: a proposal needs a majority, because any two majorities have a member in common.",
            [.. Consistency, MultiPaxosRecord.TruthfulLearning, MultiPaxosRecord.LedgersAgree]),
        OfAcceptor(
            options => new AcceptsBelowItsPromise(options),
            "Section 2.2, P1a: an acceptor accepts only what is numbered no lower than its promise.", Consistency) with
        {
            Simulate = Leaders(FaultMixes.Late),
        },
        OfLeader(
            (places, options) => new MakesUpAValue(places, options), "Section 2.1: only a value that has been proposed may be chosen.",
            [MultiPaxosRecord.Nontriviality]),
        OfLeader(
            (places, options) => new SharesItsNumbers(places, options), "Section 2.5: different proposers choose their numbers from disjoint sets.",
            [MultiPaxosRecord.OneValuePerBallot, .. Consistency]),
        OfLeader(
            (places, options) => new LearnsTooEarly(places, options), "Section 2.3: a value is chosen when a majority of acceptors has accepted it.",
            [MultiPaxosRecord.TruthfulLearning, MultiPaxosRecord.LedgersAgree]) with { Check = Slots("leaders=1 operations=1 learners=1") },
        OfLeader(
            (places, options) => new PreparesTheLastSlotOnly(places, options),
            "Section 3: a new leader executes phase 1 for all instances that it does not know to be chosen.", Consistency) with
        {
            Check = Slots("leaders=1 operations=2 ballots=2"),
        },
        OfLearner(
            (places, options) => new ExecutesOverAGap(places, options),
            "Section 3: a command can be executed only when those in all slots before it have been.",
            [MultiPaxosRecord.TruthfulLearning, MultiPaxosRecord.LedgersAgree]) with { Check = Slots("leaders=1 operations=2 learners=1") },
        OfLearner(
            (places, options) => new NeverAsks(places, options), "Section 2.3: a learner that missed something asks those who know.",
            [MultiPaxosLiveness.LedgersFill.Name]) with { Check = null, Simulate = Quiet },
        OfLeader(
            (places, options) => new LeavesGaps(places, options),
            "Section 3: a new leader fills gaps with no-ops, so that later commands can be executed.",
            [MultiPaxosLiveness.LedgersFill.Name]) with { Check = null, Simulate = Quiet },
        OfLeader(
            (places, options) => new KeepsSilent(places, options), "Section 2.4: for progress, the others must know that one proposer is distinguished.",
            [MultiPaxosLiveness.ALeaderStays.Name, MultiPaxosLiveness.LedgersFill.Name]) with { Check = null, Simulate = Quiet },
        OfLeader(
            (places, options) => new ReadsAtOnce(places, options),
            "Section 3 has reads in the log; a leader that leaves them out asks a majority first whether it still leads.",
            [Mutant.Linearizability]) with { Check = null, Simulate = Leaders(FaultMixes.CutOff, users: 8) },
        OfLearner(
            (places, options) => new AppliesRetriesAgain(places, options),
            "Raft thesis 6.3: a command that was executed already is answered without executing it again.",
            [Mutant.Linearizability]) with { Check = null, Simulate = Leaders(FaultMixes.CutOff, users: 8) },
    ];

    /// <summary>Leaders and three acceptors on nodes of their own, one ballot each; operations come from outside.</summary>
    private static CheckerSetting Slots(string values) => new(
        ScenarioArguments.Read("apart=1 clients=0 learners=0 ballots=1 beats=0 lossy=0").SetAll(ScenarioArguments.Read(values)),
        new CheckWorld { OneCopy = true, NoOpsStay = true }, Symmetry: true);

    private static SimulatorSetting Leaders(FaultOptions faults, int users = 1) =>
        new("hurry=1 operations=0", faults, time: 5, quiet: 1, users);

    /// <summary>With a quiet part in which what was missed must come.</summary>
    private static SimulatorSetting Quiet => new("operations=0", FaultMixes.CutOff with { Loss = 0.2 }, time: 5, quiet: 2, users: 4);

    private static Mutant OfLeader<T>(Func<MultiPaxosPlaces, MultiPaxosOptions, T> leader, string givesUp, Seq<string> breaks)
        where T : Leader => Of<T>(givesUp, breaks, MultiPaxosRoles.Right with { Leader = leader });

    private static Mutant OfAcceptor<T>(Func<MultiPaxosOptions, T> acceptor, string givesUp, Seq<string> breaks)
        where T : Acceptor => Of<T>(givesUp, breaks, MultiPaxosRoles.Right with { Acceptor = (_, options) => acceptor(options) });

    private static Mutant OfLearner<T>(Func<MultiPaxosPlaces, MultiPaxosOptions, T> learner, string givesUp, Seq<string> breaks)
        where T : Learner => Of<T>(givesUp, breaks, MultiPaxosRoles.Right with { Learner = learner });

    private static Mutant Of<T>(string givesUp, Seq<string> breaks, MultiPaxosRoles roles) =>
        Mutant.Of<T>(MultiPaxosScenario.Family, givesUp, breaks, given => MultiPaxosScenario.With(given, roles)) with
        {
            Check = Slots("leaders=2 operations=2"),
            Simulate = Leaders(FaultMixes.FewReached),
        };

    private sealed class ForgetsItsPromise(MultiPaxosOptions options) : Acceptor(options)
    {
        public override AcceptorState Boot(AcceptorDisk disk, Turn<MultiPaxosMessage> turn) =>
            new(disk with { Promised = disk.Votes.Max(vote => (Ballot?)vote.Number) });
    }

    private sealed class AcceptsBelowItsPromise(MultiPaxosOptions options) : Acceptor(options)
    {
        protected override bool MayAccept(AcceptorDisk disk, Ballot number) => true;
    }

    private sealed class TakesItsOwnValue(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override LogCommand CommandFor(long slot, long last, Vote? highest) => LogCommand.NoOp.Instance;
    }

    private sealed class ReusesItsBallot(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        public override LeaderState Boot(LeaderDisk disk, Turn<MultiPaxosMessage> turn) => base.Boot(EmptyDisk, turn);
    }

    private sealed class SharesItsNumbers(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override Ballot NumberOf(int round, Address self) => new(round, Places.LeaderPlaces[0].Node);
    }

    private sealed class QuorumOfHalf(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override int Majority => Math.Max(1, base.Majority - 1);
    }

    private sealed class MakesUpAValue(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override LogCommand CommandFor(long slot, long last, Vote? highest) => new LogCommand.Operation(
            Places.LeaderPlaces[0], 0, -slot, 0, new KvCommand.Put("a better", "idea"));
    }

    private sealed class LearnsTooEarly(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override bool IsEnough(Set<Address> accepted) => true;
    }

    /// <summary>Takes what it is told of the last slot, and thinks that nothing was chosen in those before.</summary>
    private sealed class PreparesTheLastSlotOnly(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override LogCommand CommandFor(long slot, long last, Vote? highest) =>
            slot == last ? base.CommandFor(slot, last, highest)! : LogCommand.NoOp.Instance;
    }

    private sealed class LeavesGaps(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override LogCommand? CommandFor(long slot, long last, Vote? highest) => highest?.Command;
    }

    private sealed class KeepsSilent(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override void SendHeartbeats(LeaderState leader, Turn<MultiPaxosMessage> turn)
        {
        }
    }

    private sealed class ReadsAtOnce(MultiPaxosPlaces places, MultiPaxosOptions options) : Leader(places, options)
    {
        protected override bool MayReadAtOnce => true;
    }

    /// <summary>Takes a slot of which it was not told for empty, once one behind it is chosen.</summary>
    private sealed class ExecutesOverAGap(MultiPaxosPlaces places, MultiPaxosOptions options) : Learner(places, options)
    {
        protected override ChosenAhead? Next(LearnerState state) =>
            base.Next(state) ?? (state.Ahead.IsEmpty ? null : new ChosenAhead(LogCommand.NoOp.Instance, false));
    }

    private sealed class NeverAsks(MultiPaxosPlaces places, MultiPaxosOptions options) : Learner(places, options)
    {
        protected override LearnerState AskAround(LearnerState state, Address leader, Turn<MultiPaxosMessage> turn) => state;
    }

    private sealed class AppliesRetriesAgain(MultiPaxosPlaces places, MultiPaxosOptions options) : Learner(places, options)
    {
        protected override (RequestStatus Status, KvReply? Reply) Find(
            SessionTable<KvReply> sessions, LogCommand.Operation operation) =>
            base.Find(sessions, operation) is (RequestStatus.Applied, _)
                ? (RequestStatus.New, null)
                : base.Find(sessions, operation);
    }
}
