using ActorLab.Core;

namespace ActorLab.Algorithms.Paxos;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class PaxosMutants
{
    private static readonly Seq<string> Consistency = ["Consistency", "A Chosen Value Stays"];

    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        OfAcceptor(
            learners => new ForgetsItsPromise(learners), "Section 2.2: an acceptor remembers its promise even if it fails and then restarts.",
            Consistency) with { Check = new("learners=0 crashes=1") },
        OfProposer(
            (acceptors, ballots) => new TakesItsOwnValue(acceptors, ballots),
            "Section 2.2, P2c: a proposer takes the value of the highest-numbered proposal that it hears of.", Consistency),
        OfProposer(
            (acceptors, ballots) => new ReusesItsBallot(acceptors, ballots),
            "Section 2.5: a proposer remembers the highest number it used, and begins with a higher one.", ["One Value Per Ballot", .. Consistency]) with
        {
            // Acceptors promise a number once: too few are left, unless messages arrive twice.
            Check = new("proposers=1 asks=2 learners=0 crashes=1", new CheckWorld { Duplicates = 1 }),
        },
        OfProposer(
            (acceptors, ballots) => new QuorumOfHalf(acceptors, ballots),
            "Section 2.2: a proposal needs a majority, because any two majorities have a member in common.", Consistency),
        OfAcceptor(
            learners => new AcceptsBelowItsPromise(learners), "Section 2.2, P1a: an acceptor accepts only what is numbered no lower than its promise.",
            Consistency),
        OfProposer(
            (acceptors, ballots) => new MakesUpAValue(acceptors, ballots), "Section 2.1: only a value that has been proposed may be chosen.",
            ["Nontriviality"]),
        Of<SharesItsNumbers>(
            "Section 2.5: different proposers choose their numbers from disjoint sets.", ["One Value Per Ballot", .. Consistency],
            PaxosRoles.Right with
            {
                // The one mistake without the other does no harm: of two majorities that promise a number once, one comes too late.
                Proposer = (acceptors, ballots) => RoleBinding.Of(new SharesItsNumbers(acceptors, ballots)),
                Acceptor = learners => RoleBinding.Of(new PromisesTwice(learners)),
            }),
        OfLearner(
            options => new LearnsTooEarly(options), "Section 2.3: a learner finds out that a majority of acceptors accepted a proposal.",
            "Truthful Learning") with { Check = new("") },
        OfLearner(
            options => new NeverAsks(options), "Section 2.3: a learner that missed something asks the acceptors what they have accepted.",
            PaxosProperties.LearnersLearnInTheEnd, ("catchup", 1)) with
        {
            Check = new("proposers=1 catchup=1", new CheckWorld { Drops = 2 }),
            Simulate = new("proposers=1", FaultMixes.Restless),
        },
        OfLearner(
            options => new AsksAcceptorsOnly(options), "Section 2.3: where acceptors are of no help, a learner can have a proposer issue a proposal.",
            PaxosProperties.LearnersLearnInTheEnd, ("alone", 2)) with
        {
            Check = new("proposers=1 acceptors=2 alone=2 crashes=1", new CheckWorld { Drops = 1 }),
            Simulate = new("proposers=2 learners=3 clients=2 alone=100", FaultMixes.Restless),
        },
        OfLearner(
            options => new TellsProposersOnce(options), "Section 2.4: when a value is chosen, no proposer needs to go on; but it may miss that.",
            PaxosProperties.ProposerIsToldInTheEnd, ("alone", 2)) with
        {
            Check = null, // It goes on for ever in new rounds, and their proposals are remembered.
            Simulate = new("proposers=2 learners=1 alone=100", FaultMixes.Restless),
        },
        OfProposer(
            (acceptors, ballots) => new AdoptsTheLowest(acceptors, ballots),
            "Section 2.2, P2c: of several reported proposals, the highest-numbered one counts.", Consistency) with
        {
            Check = null, // It takes three ballots, which make too many worlds.
            Simulate = new("proposers=3 ballots=20 asks=3", FaultMixes.Restless with { Loss = 0.3 }, quiet: 1),
        },
    ];

    private static Mutant OfProposer<T>(Func<Seq<Address>, int, T> proposer, string givesUp, Seq<string> breaks)
        where T : Proposer =>
        Of<T>(givesUp, breaks, PaxosRoles.Right with { Proposer = (acceptors, ballots) => RoleBinding.Of(proposer(acceptors, ballots)) });

    private static Mutant OfAcceptor<T>(Func<Seq<Address>, T> acceptor, string givesUp, Seq<string> breaks)
        where T : Acceptor =>
        Of<T>(givesUp, breaks, PaxosRoles.Right with { Acceptor = learners => RoleBinding.Of(acceptor(learners)) });

    private static Mutant OfLearner<T>(
        Func<LearnerOptions, T> learner, string givesUp, string breaks, (string Parameter, int Value)? usual = null)
        where T : Learner =>
        Of<T>(givesUp, [breaks], PaxosRoles.Right with { Learner = options => RoleBinding.Of(learner(options)) }, usual);

    private static Mutant Of<T>(string givesUp, Seq<string> breaks, PaxosRoles roles, (string Parameter, int Value)? usual = null) => Mutant.Of<T>(
        usual is var (parameter, value) ? PaxosScenario.Family.WithDefault(parameter, value) : PaxosScenario.Family,
        givesUp, breaks, given => PaxosScenario.Of(PaxosScenario.OptionsOf(given), roles)) with
    {
        Check = new("learners=0"),
        Simulate = new("ballots=20 asks=3", FaultMixes.Restless, quiet: 1),
    };

    private sealed class TakesItsOwnValue(Seq<Address> acceptors, int ballots) : Proposer(acceptors, ballots)
    {
        protected override string ValueOf(ProposerState state) => state.Value!;
    }

    /// <summary>Of two reports it drops the higher, so that the lower is the only one left to adopt.</summary>
    private sealed class AdoptsTheLowest(Seq<Address> acceptors, int ballots)
        : Proposer(acceptors, ballots), IRole<ProposerState, ProposerDisk, PaxosMessage>
    {
        public new ProposerState Receive(ProposerState state, Address sender, PaxosMessage message, Turn<PaxosMessage> turn)
        {
            if (message is PaxosMessage.Promise { Highest: { } report } promise && state.Highest is { } earlier
                && promise.Number == NumberOf(state.Disk.Round, turn.Self))
            {
                state = state with { Highest = report.Number < earlier.Number ? report : earlier };
                message = promise with { Highest = null };
            }

            return base.Receive(state, sender, message, turn);
        }
    }

    private sealed class ReusesItsBallot(Seq<Address> acceptors, int ballots) : Proposer(acceptors, ballots)
    {
        public override ProposerState Boot(ProposerDisk disk, Turn<PaxosMessage> turn) => base.Boot(EmptyDisk, turn);
    }

    private sealed class QuorumOfHalf(Seq<Address> acceptors, int ballots) : Proposer(acceptors, ballots)
    {
        protected override int Majority => base.Majority - 1;
    }

    private sealed class MakesUpAValue(Seq<Address> acceptors, int ballots) : Proposer(acceptors, ballots)
    {
        protected override string ValueOf(ProposerState state) => "a better idea";
    }

    private sealed class SharesItsNumbers(Seq<Address> acceptors, int ballots) : Proposer(acceptors, ballots)
    {
        protected override Ballot NumberOf(int round, Address self) => new(round, new NodeId("all"));
    }

    private sealed class LearnsTooEarly(LearnerOptions options) : Learner(options)
    {
        protected override int Majority => 1;
    }

    private sealed class NeverAsks(LearnerOptions options) : Learner(options with { Asks = false });

    private sealed class AsksAcceptorsOnly(LearnerOptions options) : Learner(options)
    {
        protected override void HaveProposed(string value, Turn<PaxosMessage> turn)
        {
        }
    }

    private sealed class TellsProposersOnce(LearnerOptions options) : Learner(options)
    {
        protected override LearnerState TellProposer(LearnerState state, Ballot number, Turn<PaxosMessage> turn) => state;
    }

    private sealed class AcceptsBelowItsPromise(Seq<Address> learners) : Acceptor(learners)
    {
        protected override bool MayAccept(AcceptorDisk disk, Ballot number) => true;
    }

    private sealed class PromisesTwice(Seq<Address> learners) : Acceptor(learners)
    {
        protected override bool MayPromise(AcceptorDisk disk, Ballot number) => number == disk.Promised || base.MayPromise(disk, number);
    }

    private sealed class ForgetsItsPromise(Seq<Address> learners) : Acceptor(learners)
    {
        public override AcceptorState Boot(AcceptorDisk disk, Turn<PaxosMessage> turn) => new(disk with { Promised = disk.Accepted?.Number });
    }
}
