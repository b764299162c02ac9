using System.Runtime.CompilerServices;

namespace ActorLab.Agent;

/// <summary>
/// What has been worked out about each class. The last ones are found by their hash codes alone, because a browser interprets this code,
/// and a dictionary takes it several times as long.
/// </summary>
internal sealed class TypeTable<TValue>(Func<Type, TValue> workOut)
    where TValue : class
{
    private const int Slots = 1024;

    private readonly Dictionary<Type, TValue> _all = [];
    private readonly object?[] _recentTypes = new object?[Slots];
    private readonly TValue[] _recent = new TValue[Slots];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public TValue Of(object value)
    {
        var type = value.GetType();
        var slot = RuntimeHelpers.GetHashCode(type) & (Slots - 1);
        return _recentTypes[slot] == (object)type ? _recent[slot] : LookUp(type, slot);
    }

    private TValue LookUp(Type type, int slot)
    {
        _recent[slot] = _all.TryGetValue(type, out var known) ? known : _all[type] = workOut(type);
        _recentTypes[slot] = type;
        return _recent[slot];
    }
}
