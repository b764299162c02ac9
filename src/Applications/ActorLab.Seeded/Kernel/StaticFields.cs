using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// The static fields of one simulated process. Rewritten code keeps the fields of each type in an object, its <see cref="Holder"/>, and
/// calls the public methods here to get the one of the running process. Their signatures are part of every cached copy: see
/// <see cref="AssemblyCopies.Revision"/>.
/// </summary>
[StackTraceHidden]
public sealed unsafe class StaticFields
{
    [ThreadStatic]
    private static StaticFields? _current;

    /// <summary>For code that runs outside the simulation, such as a finalizer. It must change nothing in a process.</summary>
    [ThreadStatic]
    private static StaticFields? _outside;

    /// <summary>The holders of this thread's <c>[ThreadStatic]</c> fields in the running process; null until the step needs one.</summary>
    [ThreadStatic]
    private static object?[]? _ofThread;

    /// <summary>Each class of holders gets a slot when it is first used. No class gets slot 0.</summary>
    private static int _slots;

    /// <summary>The static constructors that have begun, by their slots.</summary>
    private readonly Dictionary<int, Construction> _constructions = [];

    /// <summary>For each thread that waits for a static constructor of another thread, that constructor.</summary>
    private readonly Dictionary<Thread, Construction> _awaited = [];

    /// <summary>A thread of the pool serves all processes, and has other fields in each.</summary>
    private readonly Dictionary<Thread, object?[]> _ofThreads = [];

    /// <summary>The holders whose static constructors have returned, by their slots.</summary>
    private object?[] _ready = [];

    /// <summary>Those of a test that has asked for a collection, and may count its finalizers; null at other times.</summary>
    public static StaticFields? ForFinalizers { get; set; }

    /// <summary>The <see cref="HashSalt"/> of the running process.</summary>
    public static ulong CurrentHashSalt => _current?.HashSalt ?? 0;

    /// <summary>Stands for the static field in which .NET keeps a process's seed for <see cref="ProcessHashes"/>.</summary>
    public ulong HashSalt { get; init; }

    /// <returns>Null unless the running process has this holder, and its static constructor has returned.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static object? Find(int slot) => _current?._ready is { } ready && (uint)slot < (uint)ready.Length ? ready[slot] : null;

    /// <returns>Null if this step has not asked for the thread's holders yet, or if the thread has no such holder.</returns>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static object? FindOfThread(int slot) => _ofThread is { } own && (uint)slot < (uint)own.Length ? own[slot] : null;

    /// <summary>Makes the holder that <see cref="Find"/> lacked, and runs the static constructor by the rules of .NET.</summary>
    /// <param name="slot">Zero at the first call for this class.</param>
    /// <param name="holder">Its class.</param>
    /// <param name="constructor">The address of the static constructor, or zero.</param>
    /// <exception cref="TypeInitializationException">The constructor has thrown, now or earlier in this process.</exception>
    public static object Create(ref int slot, RuntimeTypeHandle holder, nint constructor)
    {
        Assign(ref slot);
        if (HookSwitch.IsOn)
        {
            return _current!.Construct(slot, holder, constructor);
        }

        var running = _current;
        var outside = (running is null ? ForFinalizers : null) ?? (_outside ??= new StaticFields());
        outside.Enter();
        try
        {
            return Find(slot) ?? outside.Construct(slot, holder, constructor);
        }
        finally
        {
            _current = running;
            _ofThread = null;
        }
    }

    /// <summary>Finds or makes the holder that <see cref="FindOfThread"/> lacked.</summary>
    public static object CreateOfThread(ref int slot, RuntimeTypeHandle holder)
    {
        Assign(ref slot);
        var threads = (_current ?? (_outside ??= new StaticFields()))._ofThreads;
        lock (threads)
        {
            var own = WithRoomFor(slot, threads.GetValueOrDefault(Thread.CurrentThread) ?? []);
            _ofThread = threads[Thread.CurrentThread] = own;
            return own[slot] ??= New(holder);
        }
    }

    /// <summary>From now on, the calling thread sees these fields.</summary>
    public void Enter()
    {
        _current = this;
        _ofThread = null;
    }

    private static void Assign(ref int slot)
    {
        if (slot == 0)
        {
            Interlocked.CompareExchange(ref slot, Interlocked.Increment(ref _slots), 0);
        }
    }

    private static object New(RuntimeTypeHandle holder)
    {
        using var outside = new HookSwitch.Off();
        return RuntimeHelpers.GetUninitializedObject(Type.GetTypeFromHandle(holder)!);
    }

    private static object?[] WithRoomFor(int slot, object?[] holders)
    {
        if (slot >= holders.Length)
        {
            Array.Resize(ref holders, Math.Max(2 * holders.Length, slot + 1));
        }

        return holders;
    }

    private object Construct(int slot, RuntimeTypeHandle holder, nint constructor)
    {
        // A finalizer may be here at the same time: see ForFinalizers. An ended construction stays, so that it cannot begin twice.
        Construction? construction;
        var isNew = false;
        lock (_constructions)
        {
            if (!_constructions.TryGetValue(slot, out construction))
            {
                construction = _constructions[slot] = new Construction(New(holder));
                isNew = true;
            }
        }

        if (isNew)
        {
            construction.Run(constructor);
        }
        else
        {
            Await(construction);
        }

        if (construction is { Runner: null, Failure: null })
        {
            lock (_constructions)
            {
                _ready = WithRoomFor(slot, _ready);
                _ready[slot] = construction.Fields;
            }
        }

        return construction.Failure is { } failure ? throw failure : construction.Fields;
    }

    /// <summary>As in .NET, a thread that would wait for itself goes on, and sees fields that are not set yet.</summary>
    private void Await(Construction construction)
    {
        // Inside and outside the simulation cannot wait for each other.
        if (!HookSwitch.IsOn || construction.IsOutside)
        {
            return;
        }

        for (var next = construction; next?.Runner is { } runner; next = _awaited.GetValueOrDefault(runner))
        {
            if (runner == Thread.CurrentThread)
            {
                return;
            }
        }

        if (construction.Runner is not null)
        {
            _awaited[Thread.CurrentThread] = construction;
            World.Current.Wait([construction], null, Timeout.Infinite);
            _awaited.Remove(Thread.CurrentThread);
        }
    }

    /// <summary>One run of a static constructor.</summary>
    [StackTraceHidden]
    private sealed class Construction(object fields)
    {
        public object Fields => fields;

        public bool IsOutside { get; } = !HookSwitch.IsOn;

        /// <summary>Null when the constructor has ended.</summary>
        public Thread? Runner { get; private set; } = Thread.CurrentThread;

        public TypeInitializationException? Failure { get; private set; }

        public void Run(nint constructor)
        {
            try
            {
                if (constructor != 0)
                {
                    ((delegate*<void>)constructor)();
                }
            }
            catch (Exception e) when (e is not ProcessEnded)
            {
                Failure = new TypeInitializationException(Holder.NameOfOwner(fields.GetType()), e);
            }

            Runner = null;
            if (HookSwitch.IsOn && World.Current is { } world) // the page's event loop has no world, and no other thread to wake
            {
                world.Signal(this);
            }
        }
    }
}
