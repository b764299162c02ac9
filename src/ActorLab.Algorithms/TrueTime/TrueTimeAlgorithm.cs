using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>TrueTime: Corbett and others, 2012, section 3.</summary>
public static class TrueTimeAlgorithm
{
    public static Algorithm Value { get; } = new(TrueTimeScenario.Name, TrueTimeScenario.Family.Summary)
    {
        Families = [TrueTimeScenario.Family],
        Mutants = TrueTimeMutants.All,
        OnCluster = [Form],
    };

    private static ClusterForm Form => new(TrueTimeScenario.Name, TrueTimeScenario.Family.Summary, Build)
    {
        FirstCommand = "truetime now",
        IsDurable = false,
        Parameters = [TrueTimeScenario.Masters, TrueTimeScenario.PollEvery],
        Operations = [TrueTimeScenario.NowKind],
        Inspectors = Map.Of<string, Inspector>(
            (TimeDaemon.RoleName, state => Inspect((DaemonState)state)), (TimeMaster.RoleName, state => Inspect((MasterState)state))),
        Reads = _ => true,
        Answer = reply => Answer((ClockInterval)reply),
        Live = new LiveForm
        {
            Legend = "What each daemon learned from its last successful poll. Set clocks wrong under Commands, clocks.",
            Rows = state => state is DaemonState daemon ? [.. Inspect(daemon).Select(fact => new StateRow(fact.Name, [new StateCell($"{fact.Value}")]))] : [],
            Caption = state => state is DaemonState { Fix: { } fix } ? $"± {ClockText.Span(fix.Time.Epsilon())}" : null,
            Describe = value => value is ClockInterval time ? TextOf(time) : "now",
            Explain = (_, world) => world.Observed(TrueTimeScenario.Order).Violation,
        },
    };

    private static Scenario Build(ScenarioRequest request)
    {
        var masters = request.Parameters.FindOr(TrueTimeScenario.Masters.Name, Math.Min(TrueTimeScenario.Masters.Default, request.Nodes.Count));
        var seconds = request.Parameters.FindOr(TrueTimeScenario.PollEvery.Name, TrueTimeScenario.PollEvery.Default);
        return TrueTimeScenario.OnNodes(request.Nodes, new DaemonOptions(NodeId.Range(masters), TimeSpan.FromSeconds(seconds)));
    }

    private static string TextOf(ClockInterval time) => $"{ClockText.Moment(time.Midpoint())} ± {ClockText.Span(time.Epsilon())}";

    private static OperationAnswer Answer(ClockInterval time) =>
        OperationAnswer.Ok(new JsonObject { ["reply"] = TextOf(time), ["earliest"] = time.Earliest, ["latest"] = time.Latest });

    private static Seq<Fact> Inspect(MasterState state) => [new("last told", state.LastTold is { } time ? TextOf(time) : "nothing yet")];

    private static Seq<Fact> Inspect(DaemonState state) =>
    [
        new("local clock", state.Fix is { } fix ? $"{ClockText.Offset(fix.At - fix.Time.Midpoint())} ± {ClockText.Span(fix.Time.Epsilon())}" : "unknown"),
        new("outvoted", state.Outvoted.IsEmpty ? "none" : string.Join(", ", state.Outvoted)),
        new("polls", state.Polls),
    ];
}
