using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>Turncoats on the console and on the live page.</summary>
public static class TurncoatForms
{
    internal const string Command = "betray";

    private const string Argument = "traitors";
    private const string StrategyFact = "traitor";
    private const string VictimsFact = "liedTo";

    /// <summary>
    /// Adds the command <c>betray</c> to the form of a scenario that was built <see cref="Turncoats.WithTurncoats"/>. Its status and the
    /// live page then show who lied to whom.
    /// </summary>
    public static ClusterForm WithBetray(this ClusterForm form, string role, Seq<TraitorStrategy> strategies) => form with
    {
        Operations = form.Operations.Add(Operation(role, strategies)),
        Inspectors = form.Inspectors.Set(role, state => [.. form.Inspectors.Find(role)?.Invoke(TurncoatState.Unmask(state)) ?? [], .. FactsOf(state)]),
        Excerpts = [.. form.Excerpts.Select(one => one with { Read = (state, from, count) => one.Read(TurncoatState.Unmask(state), from, count) })],
        Reads = command => command is not Betray && form.Reads?.Invoke(command) == true,
        Answer = form.Answer is not { } answer ? null : reply => reply is Betray ? OperationAnswer.Ok(new JsonObject { ["done"] = true }) : answer(reply),
        FinalAnswerTo = command => form.FinalAnswerTo(command) is { } final
            ? (before, now) => final(TurncoatState.Unmask(before), TurncoatState.Unmask(now))
            : null,
        Status = form.Status is { } status ? status with { Show = status.Show + ShowTraitors } : null,
        Live = form.Live with
        {
            Rows = state => [.. form.Live.Rows?.Invoke(TurncoatState.Unmask(state)) ?? [], .. RowsOf(state)],
            Caption = state => state is TurncoatState traitor ? traitor.Strategy : form.Live.Caption(state),
            Describe = value => value is Betray ? value.ToString() : form.Live.Describe(value),
        },
    };

    internal static OperationKind Operation(string role, Seq<TraitorStrategy> strategies)
    {
        Seq<string> names = [.. strategies.Select(strategy => strategy.Name), TraitorStrategy.Loyal];
        var traitors = new OperationParameter(
            Argument, $"node:strategy, separated by commas; strategies: {string.Join(", ", names)}", 256, Example: $"n1:{names[0]}");
        return new OperationKind(Command, "Turns nodes into traitors, until they restart or are made loyal.", [traitors], role, Parse)
        {
            AskedOfAll = given => Parse(given).Strategies.Values.ToList() is var chosen && chosen.All(name => name == TraitorStrategy.Loyal)
                ? $"now {TraitorStrategy.Loyal}"
                : $"now {string.Join(", ", chosen)}, until a restart",
            Targets = given => Parse(given).Strategies.Keys.ToSet(),
        };

        Betray Parse(Map<string, string> given) => Betray.Parse(given.FindOr(Argument, ""), names);
    }

    private static Seq<Fact> FactsOf(object state) => state is TurncoatState traitor
        ? [new(StrategyFact, traitor.Strategy), new(VictimsFact, string.Join(", ", VictimsOf(traitor).Select(cell => cell.Text)))]
        : [];

    private static Seq<StateRow> RowsOf(object state) =>
        state is TurncoatState traitor ? [new StateRow("lied to", VictimsOf(traitor)) { Note = traitor.Strategy }] : [];

    private static Seq<StateCell> VictimsOf(TurncoatState traitor) =>
    [
        .. traitor.Victims.GetValueOrDefault().Select(one => new StateCell($"{one.Key} ×{one.Value.Count}", Detail: $"last: a {one.Value.Last}")),
    ];

    private static void ShowTraitors(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader)
    {
        foreach (var node in nodes.Where(node => node.Facts?[StrategyFact] is not null))
        {
            var victims = (string?)node.Facts![VictimsFact] is { Length: > 0 } some ? some : "nobody yet";
            output.Line($"{node.Node} is a traitor ({node.Facts[StrategyFact]}) and has lied to {victims}", Tone.Warn);
        }
    }
}
