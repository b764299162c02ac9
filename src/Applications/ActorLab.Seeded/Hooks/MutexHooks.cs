namespace ActorLab.Seeded;

/// <summary>Creating, opening and releasing a <see cref="SimulatedMutex"/>. Waiting for one is in <see cref="WaitHooks"/>.</summary>
internal static class MutexHooks
{
    private const string Mutexes = "System.Threading.Mutex";

    private static Dictionary<string, SimulatedMutex> Named => World.Current.Process.NamedMutexes;

    [Hook(Mutexes, ".ctor()")]
    public static void CreateFree(object self) => Create(self, isOwned: false, null, out _);

    [Hook(Mutexes, ".ctor(Boolean)")]
    public static void CreateUnnamed(object self, bool isOwned) => Create(self, isOwned, null, out _);

    [Hook(Mutexes, ".ctor(Boolean,String)")]
    public static void CreateNamed(object self, bool isOwned, string? name) => Create(self, isOwned, name, out _);

    [Hook(Mutexes, ".ctor(String,NamedWaitHandleOptions)")]
    public static void CreateFreeForUser(object self, string? name, NamedWaitHandleOptions options) =>
        Create(self, isOwned: false, name, out _);

    [Hook(Mutexes, ".ctor(Boolean,String,NamedWaitHandleOptions)")]
    public static void CreateNamedForUser(object self, bool isOwned, string? name, NamedWaitHandleOptions options) =>
        Create(self, isOwned, name, out _);

    [Hook(Mutexes, ".ctor(Boolean,String,NamedWaitHandleOptions,Boolean&)")]
    public static void CreateForUser(object self, bool isOwned, string? name, NamedWaitHandleOptions options, out bool isNew) =>
        Create(self, isOwned, name, out isNew);

    [Hook(Mutexes, ".ctor(Boolean,String,Boolean&)")]
    public static void Create(object self, bool isOwned, string? name, out bool isNew)
    {
        var existing = Find(name);
        var mutex = existing ?? new SimulatedMutex();
        isNew = existing is null;
        mutex.Open((Mutex)self);
        if (!string.IsNullOrEmpty(name))
        {
            Named[name] = mutex;
        }

        if (isNew && isOwned)
        {
            mutex.Take(Thread.CurrentThread);
        }
    }

    [Hook(Mutexes, "TryOpenExisting(String,Mutex&)")]
    public static bool TryOpen(string name, out Mutex? opened)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        opened = Find(name) is null ? null : new Mutex(initiallyOwned: false, name);
        return opened is not null;
    }

    [Hook(Mutexes, "TryOpenExisting(String,NamedWaitHandleOptions,Mutex&)")]
    public static bool TryOpenForUser(string name, NamedWaitHandleOptions options, out Mutex? opened) => TryOpen(name, out opened);

    [Hook(Mutexes, "OpenExisting(String)")]
    public static Mutex Open(string name) => TryOpen(name, out var opened) ? opened! : throw new WaitHandleCannotBeOpenedException();

    [Hook(Mutexes, "OpenExisting(String,NamedWaitHandleOptions)")]
    public static Mutex OpenForUser(string name, NamedWaitHandleOptions options) => Open(name);

    [Hook(Mutexes, "ReleaseMutex()")]
    public static void Release(object self)
    {
        if (SimulatedMutex.Of((Mutex)self) is { } mutex)
        {
            mutex.Release();
            return;
        }

        using var outside = new HookSwitch.Off();
        ((Mutex)self).ReleaseMutex();
    }

    private static SimulatedMutex? Find(string? name) => Named.GetValueOrDefault(name ?? "") is { IsOpen: true } mutex ? mutex : null;
}
