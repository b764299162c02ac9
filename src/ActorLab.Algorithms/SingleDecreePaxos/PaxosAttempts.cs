using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>The attempts with which section 2.2 begins: proposers just send their values, without numbers or a first phase.</summary>
internal static class PaxosAttempts
{
    public static Seq<Mutant> All { get; } =
    [
        Mutant.Of<KeepsItsFirstValue>(
            PaxosDuel.Family, "Section 2.2: an acceptor may accept more than one proposal, or a split vote is final.",
            ["A Value Is Chosen In The End"], FirstValueWins) with
        {
            Check = new("acceptors=2 distinguished=1"),
            Simulate = new("proposers=3 acceptors=2 distinguished=1"),
        },
        Mutant.Of<AcceptsEveryValue>(
            PaxosScenario.Family, "Section 2.2, P2: once a value is chosen, every proposal that is chosen later has that value.",
            ["Consistency", "A Chosen Value Stays"],
            given => Of(PaxosScenario.OptionsOf(given), learners => new AcceptsEveryValue(learners))) with { Check = new("learners=0") },
    ];

    /// <summary>Real ballots begin at round 1.</summary>
    public static bool IsUnnumbered(Ballot ballot) => ballot.Round == 0;

    private static Scenario FirstValueWins(ScenarioArguments given)
    {
        var options = new PaxosOptions(given["proposers"], given["acceptors"], Learners: 0);
        var properties = new PaxosProperties(options, Enumerable.Range(1, options.Proposers).Select(number => $"v{number}").ToSet());
        return Of(options, learners => new KeepsItsFirstValue(learners)) with
        {
            Observers = properties.Observers,
            Properties = [properties.All.Single(property => property.Name == "Consistency"), properties.InTheEnd],
            Fairness = [Fairness.EveryDelivery, Fairness.EveryOperation],
        };
    }

    private static Scenario Of(PaxosOptions options, Func<Seq<Address>, Acceptor> acceptor)
    {
        var scenario = PaxosScenario.Of(options, PaxosRoles.Right with
        {
            Proposer = (acceptors, _) => RoleBinding.Of(new HastyProposer(acceptors)),
            Acceptor = learners => RoleBinding.Of(acceptor(learners)),
        });
        return scenario with { Illustration = scenario.Illustration with { Card = CardOf } };
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        ProposerState proposer => CardOf("wants", proposer.Value) with
        {
            Status = proposer.Value is null ? "idle" : "has proposed",
            Shape = ActorShape.Square,
            Face = Cards.FaceOf(proposer.Value, isFinal: false),
        },
        AcceptorState acceptor => CardOf("accepted", acceptor.Disk.Accepted?.Value),
        LearnerState learner => CardOf("learned", learner.Learned) with { Shape = ActorShape.Cylinder },
        _ => null,
    };

    private static ActorCard CardOf(string field, string? value) =>
        new((field, value is null ? Cards.OrNothing(null) : new Box(value, Cards.InkOf(value)))) { Face = Cards.FaceOf(value) };

    private sealed class HastyProposer(Seq<Address> acceptors) : IRole<ProposerState, ProposerDisk, PaxosMessage>
    {
        public ProposerDisk EmptyDisk { get; } = new(0);

        public ProposerState Boot(ProposerDisk disk, Turn<PaxosMessage> turn) => new(disk, ProposerPhase.Idle, null, [], null);

        public ProposerState Receive(ProposerState state, Address sender, PaxosMessage message, Turn<PaxosMessage> turn)
        {
            if (message is not Propose(var value) || state.Disk != EmptyDisk)
            {
                return state; // It proposes once, and expects no answer.
            }

            turn.Tell(acceptors, new Accept(new Proposal(new Ballot(0, turn.Self.Node), value)));
            return state with { Disk = new(1), Phase = ProposerPhase.Accepting, Value = value };
        }
    }

    private sealed class KeepsItsFirstValue(Seq<Address> learners) : Acceptor(learners)
    {
        protected override bool MayAccept(AcceptorDisk disk, Ballot number) => disk.Accepted is null;
    }

    private sealed class AcceptsEveryValue(Seq<Address> learners) : Acceptor(learners)
    {
        protected override bool MayAccept(AcceptorDisk disk, Ballot number) => true;
    }
}
