using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>Ben-Or with the shared coin on a cluster. Both assume that no message is lost, so they run over reliable links.</summary>
internal static class SharedCoinOnCluster
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    public static OperationKind Operation { get; } = new(
        "decide", "Runs Ben-Or with the shared coin once, and shows who decided what in which round.", MeetingForm.Parameters,
        MeetingForm.ConvenerAddress.Role, given => DecideCommand.Parse(given, 3, []))
    {
        Limit = TimeSpan.FromSeconds(10),
    };

    public static ClusterForm Form => new(CoinScenario.Name, SharedBenOrScenario.Family.Summary, Build)
    {
        FirstCommand = "shared-coin decide --inputs 0,1,1,0",
        Operations = [Operation],
        Test = new TestForm { Nodes = 4, Load = scenario => MeetingForm.LoadOf(scenario, _ => default) },
        Inspectors = Map.Of<string, Inspector>((MeetingForm.MemberRole, Inspect), MeetingForm.ConvenerInspector),
        Answer = reply => DecideCommand.AnswerOf(((Minutes)reply).Tally, isJudged: true, PromiseOf(((Minutes)reply).Tally.Plan)),
        Show = DecideCommand.Show,
        Live = new LiveForm
        {
            Legend = "Each node shows its input, its round and its decision in the latest run.",
            Describe = MeetingForm.Describe,
            JudgesFrom = _ => true,
            Rate = 1,
        },
    };

    public static Scenario ScenarioOf(Set<NodeId> nodes)
    {
        var member = new Member<SharedBenOrState, CoinMessage>(
            (plan, _) => new SharedBenOr(new Coin(plan.Nodes, plan.T), plan.Inputs), ConclusionOf);
        var scenario = MeetingForm.ScenarioOf(CoinScenario.Name, nodes, member, _ => Patience, _ => true);
        return scenario.OverReliableLinks() with { Operations = [Operation], Illustration = CoinFigures.Illustration };
    }

    private static Scenario Build(ScenarioRequest request) => request.Parameters.IsEmpty
        ? ScenarioOf(request.Nodes.ToSet())
        : throw new FormatException("shared-coin takes no parameters on a cluster: each decide has its own.");

    private static Conclusion? ConclusionOf(SharedBenOrState before, SharedBenOrState after) =>
        before.BenOr.At is not null && after.Disk.Decided is { } value ? new(new Decision(value, after.DecidedIn), []) : null;

    private static string PromiseOf(Decide plan)
    {
        var (n, t) = (plan.Inputs.Count, plan.T);
        if (n <= 2 * t)
        {
            return $"With n = {n} and t = {t} Ben-Or promises nothing: it needs n > 2t.";
        }

        return $"With n = {n} and t = {t} the coin {(n > 3 * t ? "is within its bound," : "promises no speed: it needs")} n > 3t.";
    }

    private static Seq<Fact> Inspect(object state) => MeetingForm.ProcessIn<SharedBenOrState>(state) is { } one
        ? [new("input", one.Disk.Input), new("round", one.BenOr.At?.Round ?? one.DecidedIn), new("decided", one.Disk.Decided)]
        : [new("input", "none")];
}
