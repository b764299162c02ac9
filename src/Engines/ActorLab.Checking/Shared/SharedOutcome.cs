namespace ActorLab.Checking.Kernel;

/// <summary>One way a step may end.</summary>
/// <param name="Label">The number of its label.</param>
/// <param name="Error">The number of what it threw; -1 if it did not.</param>
/// <param name="Writes">The slots that it may change, each once.</param>
/// <param name="Unread">Those of them that it did not read: their old values differ from world to world.</param>
/// <param name="Shift">What the writes add to the fingerprint, apart from those old values.</param>
internal sealed record SharedOutcome(int Label, int Error, (int Slot, int Value)[] Writes, int[] Unread, Fingerprint Shift)
{
    /// <summary>An estimate.</summary>
    public long Bytes => 160 + (8L * Writes.Length) + (4L * Unread.Length);

    public static SharedOutcome Of(
        int label, int error, IEnumerable<(int Slot, int Value)> writes, List<int> reads, Func<int, int> before)
    {
        var shift = default(Fingerprint);
        var changes = new List<(int, int)>();
        var unread = new List<int>();
        foreach (var (slot, value) in writes)
        {
            if (!reads.Contains(slot))
            {
                unread.Add(slot);
            }
            else if (before(slot) == value)
            {
                continue;
            }
            else
            {
                shift -= Fingerprint.OfSlot(slot, before(slot));
            }

            changes.Add((slot, value));
            shift += Fingerprint.OfSlot(slot, value);
        }

        return new SharedOutcome(label, error, [.. changes], [.. unread], shift);
    }

    /// <summary>Whether both write the same or both fail, with whatever error.</summary>
    public bool HasEffectOf(SharedOutcome other) =>
        Label == other.Label && (Error < 0) == (other.Error < 0) && Shift == other.Shift
        && Writes.AsSpan().SequenceEqual(other.Writes) && Unread.AsSpan().SequenceEqual(other.Unread);

    public bool Equals(SharedOutcome? other) => Error == other?.Error && HasEffectOf(other);

    public override int GetHashCode() => HashCode.Combine(Label, Error, (int)Shift.Low);
}
