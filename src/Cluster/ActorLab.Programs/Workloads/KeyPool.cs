namespace ActorLab.Programs;

/// <summary>
/// The keys that transactions and logs work on. Each is twice as likely as the one before, so some are contended and some are not. A key
/// gets the values 1, 2, 3 and so on, and gives way to a new one when it is full.
/// </summary>
internal sealed class KeyPool(WorkloadOptions options)
{
    private const int UsualKeys = 10;

    private readonly (int Key, int Writes)[] _slots = [.. Enumerable.Range(0, options.KeyCount ?? UsualKeys).Select(key => (key, 0))];
    private int _retired;

    public int AnyKey(Random dice) => _slots[Slot(dice)].Key;

    /// <summary>A read, which has no value, or a write. A write to a full key is drawn again, so a new key may be read first.</summary>
    public (int Key, int? Value) NextStep(Random dice)
    {
        while (dice.Next(2) == 1)
        {
            ref var slot = ref _slots[Slot(dice)];
            if (slot.Writes < options.MaxWritesPerKey)
            {
                return (slot.Key, ++slot.Writes);
            }

            slot = (_slots.Length + _retired++, 0);
        }

        return (AnyKey(dice), null);
    }

    private int Slot(Random dice)
    {
        var share = 1 - (dice.NextDouble() * (1 - Math.Pow(2, -_slots.Length)));
        return Math.Max(0, _slots.Length - 1 - (int)-Math.Log2(share));
    }
}
