namespace ActorLab.Core;

/// <summary>
/// Checks the times that users are told without knowing true time: an operation that begins after another was answered must not
/// be given an earlier time. A cluster records a turn slightly after it read its clock, so a role that is judged this way reads its
/// clock in a later turn than the one that takes the operation.
/// </summary>
/// <param name="Passed">The latest time that an answer has declared to be reached.</param>
/// <param name="Open">For each open operation, <paramref name="Passed"/> when it began.</param>
/// <param name="WasTested">Whether an answer was compared with an earlier one.</param>
/// <param name="Violation">The first answer that was out of order, as a clause.</param>
public sealed record RealTimeOrder(long? Passed, Map<(Address Where, long Operation), long> Open, bool WasTested, string? Violation)
{
    /// <param name="timeOf">The time that a reply tells.</param>
    public static Observer<RealTimeOrder> Of<TReply>(Func<TReply, ClockInterval> timeOf) => new(
        "real-time order", new RealTimeOrder(null, default, false, null),
        (order, turn) => turn.Effects.OfType<Effect.Report>().Aggregate(
            turn.Before is null ? order.Without(turn.Where) : order,
            (seen, report) => report.Event switch
            {
                HistoryEvent.Invoked begun when seen.Passed is { } passed => seen with { Open = seen.Open.Set((turn.Where, begun.Operation), passed) },
                HistoryEvent.Completed { Reply: TReply reply } end => seen.Answered((turn.Where, end.Operation), timeOf(reply)),
                HistoryEvent.Completed end => seen with { Open = seen.Open.Remove((turn.Where, end.Operation)) },
                _ => seen,
            }));

    private RealTimeOrder Without(Address rebooted) => this with { Open = Open.RemoveAll(Open.Keys.Where(key => key.Where == rebooted)) };

    private RealTimeOrder Answered((Address Where, long) operation, ClockInterval time)
    {
        var followsAnother = Open.TryGetValue(operation, out var passed);
        var violation = followsAnother && time.IsBefore(passed)
            ? $"{operation.Where.Node} answered with a time {ClockText.Span(passed - time.Latest)} earlier than one that was known before it was asked"
            : null;
        return new RealTimeOrder(Math.Max(Passed ?? long.MinValue, time.Earliest), Open.Remove(operation), WasTested || followsAnother, Violation ?? violation);
    }
}
