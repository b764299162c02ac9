using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.CommitWait;

/// <summary>The last commit: the clock's interval when it took its timestamp, and when it answered.</summary>
internal static class CommitWaitFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = state => state is CommitterState committer
            ? Cards.OfFacts(FactsOf(state)) with
            {
                Queue = [.. committer.Waiting.Select(commit => new Box(ClockText.Moment(commit.Timestamp), Ink.Warn))],
            }
            : null,
        Figures = Draw,
    };

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var start = run.Turns.LastOrDefault(turn => turn.Received is AssignTimestamp);
        if (start is not { After: CommitterState { Last: { } timestamp } } || RunSoFar.ClockOf(start) is not { } first)
        {
            return [new Timeline("Commit wait", "No transaction has a timestamp yet.", [], [])];
        }

        var node = start.Where.Node;
        var answer = run.Turns.LastOrDefault(turn => turn.Where == start.Where && turn.Effects.Any(effect =>
            effect is Effect.Report { Event: HistoryEvent.Completed { Reply: Committed committed } } && committed.Timestamp == timestamp));
        Seq<string> lanes = [$"{node} picks s", $"{node} waits", $"{node} answers"];
        Seq<Spot> spots = [BarOf(lanes[0], first, Ink.Blue), new("", null, 0, $"s = {ClockText.Moment(timestamp)}")];
        var says = "The true time is somewhere in the clock's interval. A commit must stay hidden until all of the interval is past its "
            + "timestamp s, so that whatever starts later gets a greater one.";
        if (answer is not null && RunSoFar.ClockOf(answer) is { } last)
        {
            var wait = new Box($"for {ClockText.Span(last.Earliest - first.Earliest)}", Ink.Warn, IsDashed: true);
            spots = spots.Add(new Spot("", lanes[1], first.Earliest - timestamp, wait) { Until = last.Earliest - timestamp })
                .Add(BarOf(lanes[2], last, last.IsAfter(timestamp) ? Ink.Purple : Ink.Bad));
            if (!last.IsAfter(timestamp))
            {
                says += $" But {node} answered before that.";
            }
        }

        return [new Timeline("Commit wait", says, lanes, spots)];

        Spot BarOf(string lane, ClockInterval now, Ink ink) =>
            new("", lane, now.Earliest - timestamp, new Box($"TT.now(), ε = {ClockText.Span(now.Epsilon())}", ink))
            {
                Until = now.Latest - timestamp,
            };
    }

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        CommitterState committer => committer.Waiting.Select(commit => $"holds back timestamp {ClockText.Moment(commit.Timestamp)}"),
        _ => [],
    };
}
