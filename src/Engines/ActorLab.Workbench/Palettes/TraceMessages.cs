using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The messages of roles, from the picture that the simulator, the checker or real nodes give of their trace.</summary>
/// <param name="read">Gives the picture, and the number by which a user names each of its sendings.</param>
public sealed class TraceMessages(Func<CancellationToken, Task<(Picture Picture, Func<TraceEvent, long> NumberOf)>> read) : IMessageHost
{
    private const int MaxText = 120;

    /// <summary>A token that goes round for ever is one request.</summary>
    private const int MaxFollowed = 200;

    private const string Limit = "What a role sends later, on a timer or in a batch with another request, is not shown.";

    public bool IsOfAkka => false;

    public async Task<MessageRows> List(string words, WantedSteps which, int count, CancellationToken cancellationToken)
    {
        var trace = await Read(cancellationToken).ConfigureAwait(false);
        var wanted = trace.Events.Where(one => which switch
        {
            WantedSteps.Requests => one.Kind == TraceKind.Operation,
            WantedSteps.Troubles => one.Kind == TraceKind.Drop,
            _ => one.Kind is TraceKind.Operation or TraceKind.Send or TraceKind.Drop,
        });
        var rows = wanted.Reverse().Select(one => trace.RowOf(one, since: 0)).Where(row => IMessageHost.HasAll(row.Sentence, words));
        return new([.. rows.Take(count).Reverse()], Remark: null);
    }

    public async Task<MessageRows?> Follow(long number, bool withAkka, CancellationToken cancellationToken)
    {
        var trace = await Read(cancellationToken).ConfigureAwait(false);
        if (trace.Events.FindLast(one => one.Kind == TraceKind.Send && trace.NumberOf(one) == number) is not { } named)
        {
            return null;
        }

        var first = trace.StartOf(named);
        var caused = trace.CausedBy(first);
        var sent = caused.FindAll(one => one.Kind == TraceKind.Send);
        var arrived = caused.Where(one => one.Kind == TraceKind.Deliver).Select(one => one.Cause).ToHashSet();
        var lost = caused.Where(one => one.Kind == TraceKind.Drop && !arrived.Contains(one.Cause)).Select(one => one.Cause).ToHashSet();
        var ending = $"Of {Counted.Of(sent.Count, "message")}, {sent.Count(one => arrived.Contains(one.Index)):N0} arrived, "
            + $"and {sent.Count(one => lost.Contains(one.Index)):N0} got lost.";
        var shown = caused.FindAll(one => one.Kind != TraceKind.Deliver);
        return new(
            [.. shown.Take(MaxFollowed).Select(one => trace.RowOf(one, since: first.At))],
            shown.Count > MaxFollowed ? $"These are the first {MaxFollowed} of {shown.Count:N0} steps." : Limit, ending);
    }

    private async Task<NumberedTrace> Read(CancellationToken cancellationToken)
    {
        var (picture, numberOf) = await read(cancellationToken).ConfigureAwait(false);
        return new NumberedTrace([.. picture.Events.Select(one => one.Trace)], numberOf, picture.Source == PictureSource.Checker);
    }

    /// <summary>An event's index is its place in the list, and its cause comes before it.</summary>
    private sealed class NumberedTrace(List<TraceEvent> events, Func<TraceEvent, long> numberOf, bool countsSteps)
    {
        public List<TraceEvent> Events => events;

        /// <summary>The number of the message that an event is about. An operation has that of the first that it sends at once.</summary>
        public long NumberOf(TraceEvent? one) => one?.Kind switch
        {
            TraceKind.Send => numberOf(one),
            TraceKind.Deliver or TraceKind.Drop or TraceKind.Duplicate when CauseOf(one) is { Kind: TraceKind.Send } sent => numberOf(sent),
            TraceKind.Operation => NumberOf(CausedBy(one).Find(next => next.Kind == TraceKind.Send)),
            _ => 0,
        };

        /// <summary>Goes back from message to message, up to the operation, the timer or the boot with which it all began.</summary>
        public TraceEvent StartOf(TraceEvent one)
        {
            while (one.Kind is TraceKind.Send or TraceKind.Deliver && CauseOf(one) is { } cause)
            {
                one = cause;
            }

            return one;
        }

        /// <summary>With the first. A timer that was started on the way begins something new.</summary>
        public List<TraceEvent> CausedBy(TraceEvent first)
        {
            List<TraceEvent> caused = [first];
            HashSet<long> indexes = [first.Index];
            foreach (var one in events.Skip((int)first.Index + 1))
            {
                if (one.Kind is TraceKind.Send or TraceKind.Deliver or TraceKind.Drop or TraceKind.Duplicate or TraceKind.Report
                    && indexes.Contains(one.Cause))
                {
                    caused.Add(one);
                    indexes.Add(one.Index);
                }
            }

            return caused;
        }

        public MessageRow RowOf(TraceEvent one, long since)
        {
            var time = countsSteps ? Counted.Of(one.At - since, "step") : $"{(one.At - since) / 1e3:N1} ms";
            var cause = one.Kind == TraceKind.Send && CauseOf(one) is { Kind: TraceKind.Deliver } turn ? NumberOf(turn) : 0;
            return new MessageRow(time, NumberOf(one), SentenceOf(one), one.Kind == TraceKind.Drop, cause);
        }

        private static string TextOf(TraceEvent? one) => SafeText.Shorten(one?.Text ?? "A message", MaxText);

        private TraceEvent? CauseOf(TraceEvent one) => one.Cause >= 0 && one.Cause < one.Index ? events[(int)one.Cause] : null;

        private string SentenceOf(TraceEvent one) => one.Kind switch
        {
            TraceKind.Send => $"{one.Where} sends {TextOf(one)} to {one.Peer}",
            TraceKind.Drop => $"{TextOf(CauseOf(one))} from {one.Where} does not reach {one.Peer}: {TextOf(one)}",
            TraceKind.Duplicate => $"{TextOf(CauseOf(one))} from {one.Where} to {one.Peer} is duplicated",
            TraceKind.Operation => $"{one.Where} is asked {TextOf(one)}",
            TraceKind.Expire => $"The timer {TextOf(one)} of {one.Where} fires",
            TraceKind.Report => $"{one.Where} reports {TextOf(one)}",
            TraceKind.Boot => $"{one.Where} starts",
            _ => $"{one.Where}: {TextOf(one)}",
        };
    }
}
