using ActorLab.Cluster;
using ActorLab.Console;
using Akka.Configuration;

namespace ActorLab.Lab;

/// <summary>What the lab does for scenarios with sharded entities.</summary>
internal static class ShardedLab
{
    /// <summary>Switches sharding on if a scenario that runs from the start needs it.</summary>
    public static UpOptions Enable(UpOptions options) =>
        options.Run.Any(IsSharded) && !options.Settings.ContainsKey(ShardingSetup.Setting)
            ? options with { Settings = new Dictionary<string, string>(options.Settings) { [ShardingSetup.Setting] = "on" } }
            : options;

    /// <exception cref="BadInput">The scenario is sharded, and this lab lacks something for that.</exception>
    public static void Require(string name, bool fresh, Config hocon, DataFolder folder)
    {
        if (!IsSharded(name))
        {
            return;
        }

        if (!ShardingSetup.IsOn(hocon))
        {
            throw new BadInput($"{name} needs cluster sharding and a split-brain resolver, and this lab started without them: use lab up --run {name}.");
        }

        var journal = Path.Combine(folder.Root, ShardingSetup.JournalFile);
        switch (folder.Run.Shape.Store)
        {
            case "memory":
                throw new BadInput($"{name} needs a journal that every node reaches: use --store sqlite or --store postgres.");
            case "sqlite" when !File.Exists(journal) && !fresh && folder.Run.Disks.Any(disk => disk.Name == name):
                throw new BadInput($"{name} ran here before, but its journal {journal} is missing: restore it, or start over with --fresh.");
        }
    }

    private static bool IsSharded(string name) => AlgorithmIndex.FindForm(name)?.IsSharded == true;
}
