using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.King;

/// <summary>The King algorithm on a cluster, where a timer stands in for each round.</summary>
internal static class KingOnCluster
{
    private static readonly ScenarioParameter Round = new("round", "the length of a round in milliseconds", 400, 20, 1_000);

    public static OperationKind Operation { get; } = new(
        "decide", "Runs the algorithm once, and shows what each loyal node decided.",
        [
            .. MeetingForm.Parameters,
            new("traitors", $"node:strategy, separated by commas: {string.Join(", ", KingTraitor.Strategies)}", 256, Optional: true),
        ],
        MeetingForm.ConvenerAddress.Role, given => DecideCommand.Parse(given, 3, KingTraitor.Strategies))
    {
        Limit = TimeSpan.FromSeconds(15),
    };

    public static ClusterForm Form => new(
        KingScenario.Name, KingScenario.Family.Summary,
        request => ScenarioOf(request.Nodes.ToSet(), TimeSpan.FromMilliseconds(request.Parameters.FindOr(Round.Name, Round.Default))))
    {
        FirstCommand = "king decide --inputs 0,1,1,0 --traitors n1:two-faced",
        Parameters = [Round],
        Operations = [Operation],
        Test = new TestForm
        {
            Nodes = 4,
            Load = scenario => MeetingForm.LoadOf(scenario, dice => TraitorAmong(scenario.Nodes, dice)),
            Promise = "It needs every message of a loyal node to arrive in its round. A run in which one did not is left out.",
            Within = faults => new FaultOptions { Messages = new MessageFaults { Duplicate = faults.Messages.Duplicate } },
        },
        Inspectors = Map.Of<string, Inspector>((MeetingForm.MemberRole, Inspect), MeetingForm.ConvenerInspector),
        Answer = reply => DecideCommand.AnswerOf(((Minutes)reply).Tally, ((Minutes)reply).WasSynchronous, PromiseOf((Minutes)reply)),
        Show = DecideCommand.Show,
        Live = new LiveForm
        {
            Legend = "Each node shows its round and its current value x in the latest run. n1 is the first king, and n2 the second.",
            Describe = MeetingForm.Describe,
            IsTraitor = KingFigures.IsTraitor,
            JudgesFrom = _ => true,
            Rate = 1,
        },
    };

    public static Scenario ScenarioOf(Set<NodeId> nodes, TimeSpan round)
    {
        var member = new Member<KingState, KingMessage>(Cast, ConclusionOf);
        return MeetingForm.ScenarioOf(KingScenario.Name, nodes, member, Patience, minutes => minutes.WasSynchronous) with
        {
            Operations = [Operation],
            Illustration = KingFigures.Illustration,
        };

        TimeSpan Patience(Decide plan) => (3 * (plan.T + 1) * round) + TimeSpan.FromSeconds(2);

        IRole<KingState, ConsensusDisk, KingMessage> Cast(Decide plan, NodeId node)
        {
            var realm = new Realm(plan.Nodes, plan.T, round);
            return plan.Traitors.Find(node) is { } strategy
                ? new KingTraitor(realm, plan.Loyal, strategy, maySayNothing: true)
                : new KingProcess(realm, plan.Inputs);
        }
    }

    private static Conclusion? ConclusionOf(KingState before, KingState after) =>
        before.Disk.Decided is null && after.Disk.Decided is { } value ? new(new Decision(value, after.Round), after.Missed) : null;

    private static Map<NodeId, string> TraitorAmong(Set<NodeId> nodes, IChoices dice) =>
        nodes.Count > 3 ? Map.Of((nodes[dice.Next(nodes.Count)], KingTraitor.Anything)) : default;

    private static string PromiseOf(Minutes minutes)
    {
        var (n, f) = (minutes.Tally.Plan.Inputs.Count, minutes.Tally.Plan.T);
        if (!minutes.WasSynchronous)
        {
            return "A loyal node was down, or one of its messages was lost or late, so the algorithm promises nothing.";
        }

        if (minutes.Tally.Plan.Traitors.Count > f)
        {
            return $"With f = {f} the algorithm promises nothing against {Counted.Of(minutes.Tally.Plan.Traitors.Count, "traitor")}.";
        }

        return $"With n = {n} and f = {f} the algorithm {(n > 3 * f ? "is within its bound," : "promises nothing: it needs")} n > 3f.";
    }

    private static Seq<Fact> Inspect(object state) => MeetingForm.ProcessIn<KingState>(state) switch
    {
        null => [new("part", "idle")],
        { IsLoyal: false } traitor => [new("part", "traitor"), new("round", traitor.Round)],
        var loyal => [new("part", "loyal"), new("round", loyal.Round), new("x", loyal.X), new("decided", loyal.Disk.Decided)],
    };
}
