using System.Runtime.CompilerServices;

namespace ActorLab.Agent;

/// <summary>
/// What has been worked out about each class. The last ones are found in an array, because a browser interprets this code, and a
/// dictionary takes it several times as long. Both go by the class's handle: on the simulated machine, only the run may draw a hash code.
/// </summary>
internal sealed class TypeTable<TValue>(Func<Type, TValue> workOut)
    where TValue : class
{
    private const int Slots = 1024;

    private readonly Dictionary<nint, TValue> _all = [];
    private readonly nint[] _recentTypes = new nint[Slots];
    private readonly TValue[] _recent = new TValue[Slots];

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public TValue Of(object value)
    {
        var handle = Type.GetTypeHandle(value).Value;
        var slot = (int)(handle >> 3) & (Slots - 1);
        return _recentTypes[slot] == handle ? _recent[slot] : LookUp(value, handle, slot);
    }

    private TValue LookUp(object value, nint handle, int slot)
    {
        _recent[slot] = _all.TryGetValue(handle, out var known) ? known : _all[handle] = workOut(value.GetType());
        _recentTypes[slot] = handle;
        return _recent[slot];
    }
}
