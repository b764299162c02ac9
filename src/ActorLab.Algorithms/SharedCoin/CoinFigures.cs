using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.Meetings;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>Which local coins each process has seen in one toss, or its value after each round of Ben-Or.</summary>
internal static class CoinFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = state => state is TosserState tosser
            ? Cards.OfFacts(FactsOf(state)) with { Face = Cards.FaceOf(tosser.Toss?.Side) }
            : null,
        Figures = run => [Draw(run)],
        Label = message => MeetingForm.LabelOf<CoinMessage>(message, LabelOf),
    };

    private static string? LabelOf(CoinMessage message) => message switch
    {
        CoinMessage.MyCoin local => $"my coin: {local.Value}",
        CoinMessage.MySet set => $"my set: {set.Coins}",
        CoinMessage.OfBenOr(BenOrMessage.Report(var round, var value)) => $"report {value} (round {round})",
        CoinMessage.OfBenOr(BenOrMessage.Proposal(var round, var value)) => $"proposal {ConsensusFigures.TextOf(value)} (round {round})",
        _ => null,
    };

    private static Grid Draw(RunSoFar run) => run.All<TosserState>() is [_, ..] tossers
        ? Coins(run, [.. tossers.Select(one => (one.Node, one.State.Toss ?? Toss.None))])
        : Rounds(run, MeetingForm.ProcessesIn<SharedBenOrState>(run));

    private static Grid Coins(RunSoFar run, List<(NodeId Node, Toss Toss)> tosses)
    {
        var rows = tosses.Select(one => Seq.Of<Box>(
        [
            run.NameOf(one.Node),
            .. tosses.Select(owner => CoinIn(one.Toss, owner.Node)),
            ConsensusFigures.BoxOf(one.Toss.Side),
        ]));
        return new Grid(
            "Who saw which coin",
            "A local coin is 0 with probability 1/n. A process gets 0 if it has seen any 0, and otherwise 1. "
            + "It may miss some coins, but at least t + 1 columns end up full, and a 0 in one of those reaches everybody.",
            [["", .. tosses.Select(owner => new Box($"coin of {owner.Node}")), "gets"], .. rows]);
    }

    private static Box CoinIn(Toss toss, NodeId owner) =>
        toss.Seen.TryGetValue(owner, out var value) || toss.Coins.TryGetValue(owner, out value) ? ConsensusFigures.BoxOf(value) : "";

    private static Grid Rounds(RunSoFar run, List<(NodeId Node, SharedBenOrState State)> processes)
    {
        const int MaxRounds = 6;
        var ends = MeetingForm.TurnsIn<SharedBenOrState>(run)
            .Select(turn => (turn.Node, Round: turn.Before.BenOr.At?.Round ?? 0, turn.After.BenOr))
            .Where(end => end.Round > 0 && end.BenOr.At?.Round != end.Round).ToList();
        var rounds = ends.Select(end => end.Round).ToSet().TakeLast(MaxRounds).ToList();
        var rows = processes.Select(one => Seq.Of<Box>(
        [
            run.NameOf(one.Node),
            ConsensusFigures.BoxOf(one.State.Disk.Input),
            .. rounds.Select(round => ConsensusFigures.BoxOf(ValueAfter(one.Node, round))),
            ConsensusFigures.BoxOf(one.State.Disk.Decided),
        ]));
        return new Grid(
            "Rounds",
            "After each round a process has a proposed value, or else the side of the shared coin. Once all have the same, they decide.",
            [["", "input", .. rounds.Select(round => new Box($"after round {round}")), "decided"], .. rows]);

        int? ValueAfter(NodeId node, int round) => run.Messages.Where(sent => sent.From.Node == node)
            .Select(sent => sent.Message is Letter<CoinMessage> letter ? letter.Said : sent.Message)
            .Select(said => (said as CoinMessage.OfBenOr)?.Message).OfType<BenOrMessage.Report>()
            .LastOrDefault(report => report.Round == round + 1 && ends.Exists(end => (end.Node, end.Round) == (node, round)))?.Value;
    }

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        MemberState<SharedBenOrState> { Process: { } process } => FactsOf(process),
        SharedBenOrState process => [.. BenOrFigures.Illustration.Facts!(process.BenOr), .. process.Tosses.Values.SelectMany(FactsOf)],
        TosserState { Toss: { } toss } => FactsOf(toss),
        Toss { Step: TossStep.Coins } toss => [$"has {Counted.Of(toss.Coins.Count, "coin")}"],
        Toss { Step: TossStep.Sets } toss => [$"has {Counted.Of(toss.Senders.Count, "set")} of coins"],
        _ => [],
    };
}
