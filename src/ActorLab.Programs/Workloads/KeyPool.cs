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

    public int ToRead(Random dice) => _slots[Slot(dice)].Key;

    public (int Key, int Value) ToWrite(Random dice)
    {
        ref var slot = ref _slots[Slot(dice)];
        slot = slot.Writes < options.MaxWritesPerKey ? (slot.Key, slot.Writes + 1) : (_slots.Length + _retired++, 1);
        return slot;
    }

    private int Slot(Random dice)
    {
        var share = 1 - (dice.NextDouble() * (1 - Math.Pow(2, -_slots.Length)));
        return Math.Max(0, _slots.Length - 1 - (int)-Math.Log2(share));
    }
}
