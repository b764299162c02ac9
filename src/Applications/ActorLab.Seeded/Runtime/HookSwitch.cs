using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>Decides for each thread whether a hooked method of .NET runs its hook or its own code.</summary>
public static class HookSwitch
{
    /// <summary>The class that patching adds to the core library: this switch, and a pointer for each hook.</summary>
    public const string AddedClass = "System.SeededHooks";

    /// <summary>Whether this thread belongs to a run.</summary>
    public static ref bool IsOn => ref Field(null);

    /// <summary>Does something as if there were no run: in real time, with real threads.</summary>
    public static T Outside<T>(Func<T> work)
    {
        using var outside = new Off();
        return work();
    }

    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = nameof(IsOn))]
    private static extern ref bool Field([UnsafeAccessorType($"{AddedClass}, {RuntimeMember.CoreLibrary}")] object? owner);

    /// <summary>Until it is disposed, this thread calls .NET's own methods.</summary>
    public readonly ref struct Off : IDisposable
    {
        private readonly bool _wasOn = IsOn;

        public Off() => IsOn = false;

        public void Dispose() => IsOn = _wasOn;
    }
}
