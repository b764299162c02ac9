using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>The lab's databases in a simulation: SQLite in memory, until the end of the run.</summary>
public sealed class InMemoryStores : LabStores
{
    public InMemoryStores(string folder, string node)
        : base(folder, node) => IsSimulated = true;

    /// <summary>A database in memory lives while any connection to it is open, so each run's has a name of its own.</summary>
    protected override LabDatabase Create(string name)
    {
        // All hosts share it, so it is on SQLite's own file system, and not on the host's.
        var shared = OperatingSystem.IsWindows() ? "?vfs=win32" : "?vfs=unix";
        var connection = $"Data Source={Path.GetFileName(Folder)}-{name}{shared};Mode=Memory;Cache=Shared";
        var database = new LabDatabase(connection, $"SQLite in memory, {name}");
        var world = World.Current;
        var keeper = new SimulatedProcess(world, "database") { Assemblies = world.Process.Assemblies };
        world.As(keeper, () => keeper.ReleaseAtEnd(database.Open().Dispose));
        return database;
    }
}
