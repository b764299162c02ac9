using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>Ben-Or on the console and on the live page.</summary>
internal static class BenOrOnCluster
{
    public static ClusterForm Form { get; } = new(
        "ben-or", "Ben-Or: consensus by coin toss, among processes that crash or lie.",
        request => HostScenario.Of(request.Nodes.ToSet()))
    {
        FirstCommand = "ben-or decide --inputs 0,1,1",
        Test = new TestForm { Load = HostScenario.LoadOf },
        Operations = [HostScenario.Operation],
        Inspectors = Map.Of<string, Inspector>((Host.Role, state => LatestOf(state) is { } part ? FactsOf(part) : [new Fact("instance", "none")])),
        Answer = reply => DecideCommand.AnswerOf((Tally)reply, isJudged: true, PromiseOf(((Tally)reply).Plan)),
        Show = DecideCommand.Show,
        Live = new LiveForm
        {
            Legend = "Each box is a round of the last instance and shows the value that the process began it with.",
            Rows = state => LatestOf(state) is { } part ? RowsOf(part) : [],
            Caption = state => LatestOf(state) is { } part ? StandingOf(part) : "idle",
            Describe = value => value switch
            {
                Decide plan => $"decide {string.Join(",", plan.Inputs)}",
                Tally tally => $"decided {string.Join(" and ", tally.Values)}",
                _ => null,
            },
            MessageName = message => message is HostMessage.Step step ? MessageNames.Of(step.Message) : null,
            Explain = (property, _) => property == "Validity"
                ? "it had decided a value that no loyal process began with"
                : "one loyal process had decided 0 and another 1",
            Rate = 1,
            JudgesFrom = _ => true, // the disk holds nothing that the properties read
        },
    };

    private static Part? LatestOf(object state) => state is HostState { Latest: { } convener } host ? host.Parts[convener] : null;

    private static string StandingOf(Part part) =>
        part.Strategy ?? (part.Decision is { } decision ? $"decided {decision.Value}" : part.IsWaiting ? "undecided" : "gave up");

    private static Seq<Fact> FactsOf(Part part) =>
    [
        new("instance", $"{part.Instance.Convener}#{part.Instance.Number}"),
        new("input", part.Process.Disk.Input),
        new("round", part.Round),
        new("outcome", StandingOf(part)),
    ];

    private static Seq<StateRow> RowsOf(Part part)
    {
        var values = part.Said.OfType<BenOrMessage.Report>().Select(report => new StateCell($"{report.Value}", report.Value)).ToList();
        var rounds = StateRow.Tail("rounds", 1, part.Round, round => values[(int)round - 1]) with { Note = StandingOf(part) };
        return part.Strategy is null ? [rounds] : [rounds, new StateRow("lied to", [.. part.Victims.Select(node => new StateCell(node.Name))])];
    }

    private static string PromiseOf(Decide plan)
    {
        var (name, factor, liars) = plan.IsByzantine ? ("B", 5, plan.T) : ("A", 2, 0);
        return $"Protocol {name} with n = {plan.Inputs.Count} and t = {plan.T} " + (
            plan.Inputs.Count <= factor * plan.T ? $"promises nothing: it needs n > {factor}t."
            : plan.Traitors.Count > liars ? $"promises nothing: it tolerates {Counted.Of(liars, "traitor")}."
            : $"is within its bound, n > {factor}t.");
    }
}
