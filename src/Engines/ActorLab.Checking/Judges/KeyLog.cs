using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A message at an offset, as the answer to a send or a poll has it.</summary>
internal readonly record struct LogRecord(string Key, long Offset, Edn Message, bool IsPolled);

/// <summary>The offset that a client last sent to, or last polled.</summary>
internal readonly record struct Position(long Offset, PlainOperation By)
{
    public bool Precedes(PlainOperation operation) => By.Place == operation.Place || By.End < operation.Start;
}

/// <summary>What all answers together say about the log of one key, for the <see cref="LogJudge"/>.</summary>
internal sealed class KeyLog(string key, PlainFindings findings)
{
    private readonly Dictionary<PlainId, Message> _messages = [];
    private readonly Dictionary<long, Slot> _slots = [];

    /// <summary>The offsets in order. To be used once all answers are noted.</summary>
    private long[] Offsets => field ??= [.. _slots.Keys.Order()];

    private string Name => $"key {SafeText.Shorten(key, 60)}";

    public void Attempt(Edn value, PlainOperation send)
    {
        var message = MessageOf(value);
        message.Send = message.Send is { HasFailed: false } earlier ? earlier : send;
        message.Possible += send.HasFailed ? 0 : 1;
    }

    /// <summary>Takes the answers in the order in which they came.</summary>
    public void Note(LogRecord record, PlainOperation by)
    {
        var message = MessageOf(record.Message);
        findings.Count(record.IsPolled ? "polled" : "sent");
        if (message.Send is not { HasFailed: false } send || send.Start > by.End)
        {
            var why = message.Send switch
            {
                null => "which nobody sent",
                { HasFailed: true } => "though its send failed",
                _ => "before it was sent",
            };
            Fault("never-sent", message.Send is { HasFailed: true } ? "G1a" : "never-sent", by,
                () => $"A {by.F} by {by.Who} returned {message} of {Name}, {why}.", message.Send);
        }

        if (!_slots.TryGetValue(record.Offset, out var slot))
        {
            _slots[record.Offset] = slot = new Slot(record.Offset, message, by);
            var first = message.First ??= slot;
            if (++message.Slots > Math.Max(message.Possible, 1))
            {
                Fault("doubled", "duplicate", by, () =>
                    $"Message {message} of {Name} is doubled: {first.By.Who} saw it at offset {first.Offset}, "
                    + $"and {by.Who} at offset {record.Offset}.", message.Send, first.By);
            }
        }
        else if (slot.Message != message)
        {
            Fault("overwritten", "inconsistent-offsets", by, () =>
                $"Offset {record.Offset} of {Name} has two messages: {slot.By.Who} saw {slot.Message} there, "
                + $"and {by.Who} saw {message}.", slot.By);
        }

        slot.PolledBy ??= record.IsPolled ? by : null;
    }

    public void CompareSends(Position before, Position now)
    {
        if (now.Offset <= before.Offset)
        {
            Fault("reordered", "nonmonotonic-send", now.By, () =>
                $"The sends by {now.By.Who} to {Name} are reordered: one got offset {before.Offset}, "
                + $"and the next {now.Offset}.", before.By);
        }
    }

    public void ComparePolls(Position before, Position now)
    {
        var within = before.By.Place == now.By.Place ? "int-" : "";
        if (now.Offset <= before.Offset)
        {
            Fault("reordered", $"{within}nonmonotonic-poll", now.By, () =>
                $"The messages of {Name} are reordered: {now.By.Who} polled offset {before.Offset}, "
                + $"and then {now.Offset}.", before.By);
        }
        else if (now.Offset - 1 != before.Offset && _slots[Offsets[Array.BinarySearch(Offsets, before.Offset) + 1]] is var next
            && next.Offset < now.Offset)
        {
            Fault("skipped", $"{within}poll-skip", now.By, () =>
                $"Message {next.Message} of {Name} is {(next.PolledBy is null ? "lost" : "skipped")}: {next.By.Who} saw it at "
                + $"offset {next.Offset}, but {now.By.Who} polled offset {before.Offset}, and then {now.Offset}.", next.By, before.By);
        }
    }

    /// <summary>
    /// A message that nobody polled is lost if a later one was polled, or if a client read to the end after it was acknowledged.
    /// </summary>
    /// <param name="atEnd">A final poll that found nothing more in this log.</param>
    /// <param name="failedFinal">A final poll that did not succeed.</param>
    public void FindLost(PlainOperation? atEnd, PlainOperation? failedFinal)
    {
        Slot? later = null;
        foreach (var slot in Enumerable.Reverse(Offsets).Select(offset => _slots[offset]))
        {
            if (slot.PolledBy is not null)
            {
                later = slot;
            }
            else if (later is { PolledBy: { } poll, Offset: var offset })
            {
                Fault("lost", "lost-write", poll.End >= slot.By.End ? poll : slot.By,
                    () => $"{Lost(slot)}, but nobody polled it, and {poll.Who} polled offset {offset}.", slot.By, poll);
            }
            else if (atEnd is { } last && last.Start > slot.By.End)
            {
                Fault("lost", "unseen", last,
                    () => $"{Lost(slot)}, but {last.Who} polled to the end without finding it.", slot.By);
            }
            else if (failedFinal is { } failed)
            {
                findings.Count("unseen", new Edn.Atom(key), slot.By.Place);
                findings.Unconfirmed(failed, $"message {slot.Message} of {Name}");
            }
            else if (findings.Minds("unseen", usually: false))
            {
                Fault("unseen", "unseen", slot.By, () => $"Message {slot.Message} of {Name} was never polled, though its send by "
                    + $"{slot.By.Who} was acknowledged at offset {slot.Offset}.");
            }
            else
            {
                findings.Count("unseen");
            }
        }

        string Lost(Slot slot) =>
            $"Message {slot.Message} of {Name} is lost: its send by {slot.By.Who} was acknowledged at offset {slot.Offset}";
    }

    private Message MessageOf(Edn value) => _messages.GetValueOrDefault(value.Id()) ?? (_messages[value.Id()] = new Message(value));

    /// <summary>The kind is Jepsen's name for it.</summary>
    private void Fault(string figure, string kind, PlainOperation culprit, Func<string> sentence, params PlainOperation?[] witnesses)
    {
        if (!findings.Minds(kind))
        {
            return;
        }

        findings.Count(figure);
        findings.Keep(kind, new Edn.Atom(key), culprit.Place);
        if (findings.IsFirst(culprit))
        {
            findings.Fault(culprit, sentence(), witnesses);
        }
    }

    private sealed class Message(Edn value)
    {
        /// <summary>Its first send that did not fail, or else one that did.</summary>
        public PlainOperation? Send { get; set; }

        /// <summary>How often it may have been sent.</summary>
        public int Possible { get; set; }

        /// <summary>At how many offsets it was seen.</summary>
        public int Slots { get; set; }

        public Slot? First { get; set; }

        public override string ToString() => value.Brief();
    }

    /// <summary>An offset, with the message that the first answer had there.</summary>
    private sealed record Slot(long Offset, Message Message, PlainOperation By)
    {
        public PlainOperation? PolledBy { get; set; }
    }
}
