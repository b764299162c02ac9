using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>The lab's databases in a simulation: SQLite in memory, until the end of the run.</summary>
internal sealed class InMemoryStores(string folder, string node) : LabStores(folder, node)
{
    /// <summary>A database in memory lives while any connection to it is open, so each run's has a name of its own.</summary>
    protected override LabDatabase Create(string name)
    {
        var connection = $"Data Source={Path.GetFileName(Folder)}-{name};Mode=Memory;Cache=Shared";
        var database = new LabDatabase(connection, $"SQLite in memory, {name}");
        World.Current.Finished += database.Open().Dispose;
        return database;
    }
}
