using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Core;
using static ActorLab.Algorithms.MultiPaxos.MultiPaxosMessage;

namespace ActorLab.Algorithms.Liars;

/// <summary>Multi-Paxos, unchanged, with a node whose leader, acceptor and learner lie.</summary>
internal static class LyingPaxos
{
    private const string Name = "lying-paxos";

    private static readonly Seq<string> Roles = [MultiPaxosPlaces.LeaderRole, MultiPaxosPlaces.AcceptorRole, MultiPaxosPlaces.LearnerRole];

    private static readonly LoyalAgreement Agreement = LoyalAgreement.Of<LearnerState>(
        learner => learner.Disk.Ledger.Count,
        (learner, after) => learner.Disk.Ledger.Skip((int)after).Select((command, i) => (after + i + 1, (object)command)),
        StoreLies.Quote,
        _ => 0);

    public static ScenarioFamily Family { get; } = MultiPaxosScenario.Family with
    {
        Name = Name,
        Summary = "Multi-Paxos with nodes that may lie, which it is not made for.",
        Parameters = [new("nodes", "how many nodes", 3, 2, 9), StoreLies.Clients, .. StoreLies.Parameters(Strategies([]))],
        Promises = _ => [],
        Build = Build,
    };

    private static Scenario Build(ScenarioArguments given)
    {
        var nodes = given["nodes"];
        var values = given.IsOn("clients") ? $"leaders={nodes}" : "leaders=1 clients=0 lossy=0 operations=1 ballots=1 beats=0";
        var paxos = new CheckWorld { OneCopy = true, NoOpsStay = true }
            .ApplyTo(MultiPaxosScenario.Family.With(ScenarioArguments.Read($"acceptors={nodes} learners={nodes} {values}")));
        var strategies = Strategies(paxos.Nodes);
        var traitors = StoreLies.TraitorsOf(given, paxos.Nodes, strategies);
        return Roles.Aggregate(paxos, (scenario, role) => scenario.WithTurncoats(role, strategies, traitors)) with
        {
            Name = Name,
            Observers = [Agreement.Observer],
            Properties = [Agreement.Property],
        };
    }

    private static Seq<TraitorStrategy> Strategies(Set<NodeId> nodes) => StoreLies.Unsigned(
        nodes,
        forge: truth => truth switch
        {
            Accept accept => accept with { Command = StoreLies.Forge(accept.Command) },
            Chosen chosen => chosen with { Command = StoreLies.Forge(chosen.Command) },
            Decrees decrees => decrees with { Commands = [.. decrees.Commands.Select(StoreLies.Forge)] },
            _ => truth,
        },
        stale: truth => truth switch
        {
            Prepare prepare => prepare with { Number = Before(prepare.Number) },
            Promise promise => promise with { Number = Before(promise.Number) },
            Accept accept => accept with { Number = Before(accept.Number) },
            Accepted accepted => accepted with { Number = Before(accepted.Number) },
            _ => truth,
        });

    private static Paxos.Ballot Before(Paxos.Ballot ballot) => ballot with { Round = ballot.Round - 1 };
}
