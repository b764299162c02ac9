using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.King;

/// <summary>What each loyal node made of each king.</summary>
internal static class KingFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = run => [Phases(run)],
        Label = message => MeetingForm.LabelOf<KingMessage>(message, LabelOf),
        IsTraitor = IsTraitor,
    };

    public static bool IsTraitor(object state) => MeetingForm.ProcessIn<KingState>(state) is { IsLoyal: false };

    private static string LabelOf(KingMessage message) => Realm.StepOf(message.Round) switch
    {
        KingStep.Vote => $"value {message.Value}",
        KingStep.Propose => message.Value is null ? "no proposal" : $"propose {message.Value}",
        _ => $"king: {message.Value}",
    };

    private static Grid Phases(RunSoFar run)
    {
        var nodes = MeetingForm.ProcessesIn<KingState>(run);
        var ends = MeetingForm.TurnsIn<KingState>(run)
            .Where(turn => turn.Before.IsLoyal && (turn.Before.Round, turn.Before.IsDone) != (turn.After.Round, turn.After.IsDone))
            .ToList();
        var rounds = ends.Select(end => end.Before.Round).Where(round => round > 0).ToSet();
        var said = MeetingForm.MessagesIn<KingState, KingMessage>(run).ToList();
        var rows = nodes.Select(node => Seq.Of<Box>(
        [
            node.State.IsLoyal ? run.NameOf(node.Node) : new Box($"{node.Node} (traitor)", Ink.Bad),
            ConsensusFigures.BoxOf(node.State.Disk.Input),
            .. rounds.Select(round => node.State.IsLoyal ? Deed(node.Node, round) : Words(node.Node, round)),
            ConsensusFigures.BoxOf(node.State.Disk.Decided),
        ]));
        var outcomes = rounds.Where(round => Realm.StepOf(round) == KingStep.King).Select(Outcome);
        return new Grid(
            "Phases",
            "The loyal nodes must agree on 0 or 1. A node proposes a value with n - f votes, and takes one with over f proposals. "
            + $"With n - f proposals it is firm, and keeps its value. Any other node obeys the king of the phase.{string.Concat(outcomes)}",
            [["", "input", .. rounds.Select(HeadingOf), "decided"], .. rows]);

        Box Deed(NodeId node, int round) => ends.Where(end => end.Node == node && end.Before.Round == round)
            .Select(end => BoxOf(node, end.Before, end.After, nodes.Count)).FirstOrDefault("");

        Box Words(NodeId traitor, int round)
        {
            var words = WordsOf([.. said.Where(one => one.Sent.From.Node == traitor && one.Said.Round == round)]);
            var divides = Realm.StepOf(round) == KingStep.King && KingOf(round) == traitor && ValuesAfter(round).Distinct().Count() > 1;
            return divides ? new Box($"{words.Text}\nleaves them\nDIVIDED".TrimStart(), Ink.Bad) : words;
        }

        List<int> ValuesAfter(int round) => [.. ends.Where(end => end.Before.Round == round).Select(end => end.After.X)];

        string Outcome(int round)
        {
            var values = ValuesAfter(round);
            if (values.Count < nodes.Count(node => node.State.IsLoyal))
            {
                return "";
            }

            var king = KingOf(round);
            var kind = nodes.Exists(node => node.Node == king && !node.State.IsLoyal) ? "traitor" : "loyal";
            return $" After the {kind} king {king}, {(values.ToSet() is [var only] ? $"they all hold {only}" : "they are divided")}.";
        }
    }

    private static NodeId KingOf(int round) => NodeId.Range(Realm.PhaseOf(round))[^1];

    private static Box HeadingOf(int round) => $"phase {Realm.PhaseOf(round)}\n" + Realm.StepOf(round) switch
    {
        KingStep.Vote => "votes",
        KingStep.Propose => "proposals",
        _ => $"king {KingOf(round)}",
    };

    /// <summary>What a traitor has said in one round, with a line for each value.</summary>
    private static Box WordsOf(List<(PastMessage Sent, KingMessage Said)> words)
    {
        var lines = words.GroupBy(word => (word.Said.Value, word.Sent.IsLie), word => word.Sent.To.Node).Select(
            same => $"{(same.Key.IsLie ? "LIE: " : "")}{(same.Key.Value is { } value ? $"{value}" : "none")} to {string.Join(", ", same)}");
        return new Box(string.Join('\n', lines), words.Exists(word => word.Sent.IsLie) ? Ink.Bad : Ink.Plain);
    }

    private static Box BoxOf(NodeId node, KingState before, KingState after, int n)
    {
        if (Realm.StepOf(before.Round) == KingStep.Vote)
        {
            var proposal = after.Heard.Find((after.Round, node)) is { } value ? $"proposes {value}" : "no proposal";
            return $"{before.CountOf(0)} for 0, {before.CountOf(1)} for 1\n{proposal}";
        }

        if (Realm.StepOf(before.Round) == KingStep.Propose)
        {
            var change = before.X == after.X ? "keeps" : $"goes from {before.X} to";
            var text = $"{change} {after.X}\n{before.CountOf(after.X)} of {n} propose it\n{(after.IsFirm ? "firm" : "not firm")}";
            return new Box(text, Box.InkOf(after.X), IsDashed: !after.IsFirm);
        }

        var king = KingOf(before.Round);
        var deed = node == king ? $"tells all {after.X}\nas the king"
            : before.IsFirm ? $"keeps {after.X}\nignores {king}"
            : before.Heard.ContainsKey((before.Round, king)) ? $"takes {after.X}\nobeys {king}"
            : $"keeps {after.X}\nhears nothing";
        return new Box(deed, Box.InkOf(after.X));
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        MemberState<KingState> { Process: { } process } => CardOf(process),
        KingState process => new(("value", Cards.OrNothing(process.X)), ("heard", Cards.List(process.Heard.Values.OfType<int>())))
        {
            Face = Cards.FaceOf(process.X),
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        MemberState<KingState> { Process: { } process } => FactsOf(process),
        KingState process =>
        [
            $"its value is {process.X}",
            .. process.Heard.Where(heard => heard.Value is not null).Select(heard => $"has heard {heard.Value} from {heard.Key.From}"),
        ],
        _ => [],
    };
}
