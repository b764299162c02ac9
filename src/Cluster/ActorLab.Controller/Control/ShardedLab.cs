using ActorLab.Cluster;
using ActorLab.Console;
using Akka.Configuration;

namespace ActorLab.Controller;

/// <summary>What the lab does for scenarios with sharded entities.</summary>
internal static class ShardedLab
{
    /// <summary>Switches sharding on if a scenario that runs from the start needs it.</summary>
    public static UpOptions Enable(ScenarioCatalogue catalogue, UpOptions options) =>
        options.Run.Any(name => IsSharded(catalogue, name)) && !options.Settings.ContainsKey(ShardingSetup.Setting)
            ? options with { Settings = new Dictionary<string, string>(options.Settings) { [ShardingSetup.Setting] = "on" } }
            : options;

    /// <summary>Checks the shared journal, and creates it for a scenario that begins with empty disks.</summary>
    /// <exception cref="BadInput">The scenario is sharded, and this lab lacks something for that.</exception>
    public static void Require(ScenarioCatalogue catalogue, string name, bool fresh, Config hocon, DataFolder folder, string? postgres)
    {
        if (!IsSharded(catalogue, name))
        {
            return;
        }

        if (!ShardingSetup.IsOn(hocon))
        {
            throw new BadInput($"{name} needs cluster sharding and a split-brain resolver, and this lab started without them: use lab up --run {name.Split(':')[^1]}.");
        }

        if (folder.Run.Shape.Store == "memory")
        {
            throw new BadInput($"{name} needs a journal that every node reaches: use --store sqlite or --store postgres.");
        }

        try
        {
            var journal = postgres is null ? EntityDatabase.InSqlite(folder.Root, folder.Run.LabId) : EntityDatabase.InPostgres(postgres, folder.Run.LabId);
            journal.Check(mayCreate: fresh || folder.Run.Disks.All(disk => disk.Name != name));
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }
    }

    private static bool IsSharded(ScenarioCatalogue catalogue, string name) => catalogue.FindOrNull(name)?.IsSharded == true;
}
