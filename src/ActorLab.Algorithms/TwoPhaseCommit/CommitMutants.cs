using ActorLab.Core;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class CommitMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            options => new ForgetsItsVote(options), "Section 7.4: a participant writes its Yes to the DT log before it sends it.",
            CommitProperties.Conservation, CommitProperties.AC1),
        Of(
            options => new ForgetsItsRefusal(options), "Section 7.4: a No is in the DT log too, because a decision cannot be reversed.",
            CommitProperties.AC2, CommitProperties.AC1, CommitProperties.AC4),
        Of(
            options => new AbortsInDoubt(options), "Section 7.4: a participant that voted Yes may not decide on its own after a timeout.",
            CommitProperties.AC1) with { Check = new("") },
        Of(
            options => new CommitsInDoubt(options), "Section 7.4: a participant that voted Yes may not decide on its own after a timeout.",
            CommitProperties.AC1, CommitProperties.AC3) with { Check = new("") },
        Of(options => new NeverAsksAgain(options), "Section 7.4: a participant that recovers in doubt asks for the decision.", CommitProperties.AC5),
        Of(
            options => new HoldsNothing(options), "Section 7.4: a participant that votes Yes must be able to commit, however its other transactions end.",
            CommitProperties.NoOverdraft) with { Check = new("transfers=2 funds=10 patient=1") },
        Of(
            (participants, options) => new ForgetsItsDecision(participants, options),
            "Section 7.4: the coordinator writes its Commit to the DT log before it sends it.", CommitProperties.AC1, CommitProperties.AC2),
        Of(
            (participants, options) => new CommitsOnAMajority(participants, options),
            "AC3: the Commit decision can only be reached if all processes voted Yes.", CommitProperties.AC3, CommitProperties.AC1) with
        {
            Check = new("participants=3 legs=3 whims=1 patient=1"),
        },
        Of(
            (participants, options) => new PresumesTooEarly(participants, options),
            "AC4: with no failures and Yes from all the decision is Commit; until it is made nobody hears Abort.",
            CommitProperties.AC4, CommitProperties.AC1, CommitProperties.AC2) with { Check = new("") },
        Of(
            (participants, options) => new ForgetsBeforeAllKnow(participants, options),
            "Presumed abort: a Commit is forgotten when every participant has acknowledged it.", CommitProperties.AC1, CommitProperties.AC2) with
        {
            Check = new("drops=1"),
        },
        Of(
            options => new CommitsAtOnce(options), "Section 7.4: a participant that votes Yes waits for the coordinator's decision.",
            CommitProperties.AC3, CommitProperties.AC1, CommitProperties.Conservation) with { Check = new("funds=5") },
    ];

    private static Mutant Of<T>(Func<CommitOptions, T> participant, string givesUp, params Seq<string> breaks)
        where T : Participant => Of<T>(givesUp, breaks, CommitRoles.Right with { Participant = participant });

    private static Mutant Of<T>(Func<Set<NodeId>, CommitOptions, T> coordinator, string givesUp, params Seq<string> breaks)
        where T : Coordinator => Of<T>(givesUp, breaks, CommitRoles.Right with { Coordinator = coordinator });

    private static Mutant Of<T>(string givesUp, Seq<string> breaks, CommitRoles roles) =>
        Mutant.Of<T>(CommitScenario.Family, givesUp, breaks, given => CommitScenario.With(given, roles)) with
        {
            Check = new("crashes=1"),
            Simulate = new("participants=3 legs=3 accounts=2 funds=30 hurry=1", FaultMixes.Restless, quiet: 1, users: 2),
        };

    /// <summary>One phase: it does its part if it can, and only reports that.</summary>
    private sealed class CommitsAtOnce(CommitOptions options)
        : Participant(options with { Patient = true }),
            IHears<ParticipantState<ParticipantDisk>, WorkMessage<Map<string, long>>, CommitMessage>
    {
        public new ParticipantState<ParticipantDisk> Hear(
            ParticipantState<ParticipantDisk> state, Address sender, WorkMessage<Map<string, long>> message, Turn<CommitMessage> turn)
        {
            var disk = base.Hear(state, sender, message, turn).Disk;
            foreach (var (transaction, prepared) in disk.Prepared)
            {
                disk = disk.Do(prepared.Changes).WithLog(default, disk.Decided.Set(transaction, Decision.Commit), disk.Oldest);
            }

            return new(disk);
        }
    }

    private sealed class ForgetsItsVote(CommitOptions options) : Participant(options)
    {
        public override ParticipantState<ParticipantDisk> Boot(ParticipantDisk disk, Turn<CommitMessage> turn) =>
            base.Boot(disk with { Prepared = default }, turn);
    }

    private sealed class ForgetsItsRefusal(CommitOptions options) : Participant(options)
    {
        public override ParticipantState<ParticipantDisk> Boot(ParticipantDisk disk, Turn<CommitMessage> turn) => base.Boot(
            disk with
            {
                Decided = disk.Decided.RemoveAll(disk.Decided.Where(one => one.Value == Decision.Abort).Select(one => one.Key)),
            },
            turn);
    }

    private abstract class DecidesInDoubt(CommitOptions options, Decision guess) : Participant(options)
    {
        public override ParticipantState<ParticipantDisk> Expire(ParticipantState<ParticipantDisk> state, Timer timer, Turn<CommitMessage> turn)
        {
            foreach (var (transaction, _) in state.Disk.Prepared)
            {
                state = Decide(state, transaction, guess, turn);
            }

            return state;
        }
    }

    private sealed class AbortsInDoubt(CommitOptions options) : DecidesInDoubt(options, Decision.Abort);

    private sealed class CommitsInDoubt(CommitOptions options) : DecidesInDoubt(options, Decision.Commit);

    private sealed class NeverAsksAgain(CommitOptions options) : Participant(options)
    {
        public override ParticipantState<ParticipantDisk> Boot(ParticipantDisk disk, Turn<CommitMessage> turn) => new(disk);
    }

    private sealed class HoldsNothing(CommitOptions options) : Participant(options)
    {
        protected override string? WhyNot(ParticipantDisk disk, Map<string, long> changes, NodeId self) =>
            base.WhyNot(disk with { Prepared = default }, changes, self);
    }

    private sealed class ForgetsItsDecision(Set<NodeId> participants, CommitOptions options)
        : Coordinator(participants, options)
    {
        public override CoordinatorState Boot(CoordinatorDisk disk, Turn<CommitMessage> turn) =>
            base.Boot(disk with { Committed = default }, turn);
    }

    private sealed class CommitsOnAMajority(Set<NodeId> participants, CommitOptions options)
        : Coordinator(participants, options)
    {
        protected override bool IsUnanimous(Voting voting) => voting.Yes.Count > voting.Participants.Count / 2;
    }

    private sealed class PresumesTooEarly(Set<NodeId> participants, CommitOptions options)
        : Coordinator(participants, options)
    {
        protected override bool IsOpen(CoordinatorState state, TransactionId transaction) => false;
    }

    private sealed class ForgetsBeforeAllKnow(Set<NodeId> participants, CommitOptions options)
        : Coordinator(participants, options)
    {
        protected override Set<NodeId> Unacknowledged(Set<NodeId> before, NodeId participant) => [];
    }
}
