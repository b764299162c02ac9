using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// An object's default hash code decides its place in a hashed collection, and so the order of work that goes through one.
/// .NET draws it from the real thread. This draws it from the seed, and stores it where .NET would, so that every thread sees the same.
/// </summary>
internal static unsafe class HashHooks
{
    /// <summary>The part of an object's header that holds a lock or a hash code, and the two bits that say which.</summary>
    private const int InUse = 0x0FFF_FFFF, IsHashCode = 0x0C00_0000;
    private const int HashBits = 0x03FF_FFFF;

    /// <summary>Each type counts for itself, so the objects that only a first run makes do not shift the others.</summary>
    private static readonly Dictionary<nint, (ulong Name, int Run, long Step, ulong Count)> ByType = [];

    [Hook("System.Runtime.CompilerServices.RuntimeHelpers", "GetHashCode(Object)", IsBefore = true)]
    public static void Assign(ref object? subject)
    {
        if (subject is null)
        {
            return;
        }

        fixed (byte* fields = &Unsafe.As<StrongBox<byte>>(subject).Value)
        {
            var header = (int*)(fields - sizeof(nint)) - 1;
            var before = *header;
            if ((before & InUse) == 0)
            {
                Interlocked.CompareExchange(ref *header, before | IsHashCode | (int)(Draw(subject) & HashBits) | 1, before);
            }
        }
    }

    private static ulong Draw(object subject)
    {
        using var outside = new HookSwitch.Off();
        if (subject is Type type)
        {
            return NumberOf(type); // it outlives the run
        }

        var world = World.Current;
        ref var last = ref CollectionsMarshal.GetValueRefOrAddDefault(ByType, subject.GetType().TypeHandle.Value, out var isKnown);
        var name = isKnown ? last.Name : NumberOf(subject.GetType());
        var count = last.Run == world.Number && last.Step == world.Log.Count ? last.Count + 1 : 0;
        last = (name, world.Number, world.Log.Count, count);
        return Dice.Scramble(Dice.Scramble(world.DiceFor(DiceStream.HashCodes).Next() + name + (ulong)world.Log.Count) + count);
    }

    private static ulong NumberOf(Type type) => Dice.Scramble(Dice.Fold($"{type}"));
}
