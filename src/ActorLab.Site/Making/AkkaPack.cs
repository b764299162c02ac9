using ActorLab.Seeded;

namespace ActorLab.Site;

/// <summary>The assemblies that run Akka.Cluster in a browser.</summary>
internal static class AkkaPack
{
    public const string BuiltInActors = "ActorLab.Bank";

    /// <summary>Settings name their types, and Akka creates its actors by reflection.</summary>
    public static readonly string[] Untrimmed =
    [
        "ActorLab.BrowserCluster", "ActorLab.BrowserBank", BuiltInActors, "Akka", "Akka.Remote", "Akka.Cluster", "Akka.Cluster.Tools",
        "Akka.Cluster.Sharding", "Akka.Coordination", "Akka.DistributedData", "Akka.Persistence",
    ];

    /// <summary>All that it has beside .NET and the engine of the algorithms.</summary>
    public static readonly string[] Assemblies =
    [
        .. Untrimmed, "ActorLab.Agent", "ActorLab.Inspection", "ActorLab.BankCommands", "ActorLab.Cluster", "ActorLab.Seeded",
        "Akka.Discovery", "Google.Protobuf", "Newtonsoft.Json", "Microsoft.Extensions.ObjectPool", "BouncyCastle.Cryptography",
        "System.Configuration.ConfigurationManager", "ActorLab.Exhibits",
    ];

    /// <summary>What the engine for a reader's code needs beside these, and beside the libraries that such code may refer to.</summary>
    public static readonly string[] ForPrograms =
    [
        "ActorLab.BrowserPrograms", "ActorLab.Applications", "Microsoft.Extensions.Diagnostics", "Microsoft.Extensions.FileSystemGlobbing",
        "Microsoft.Extensions.Logging.EventLog", "Microsoft.Extensions.Logging.EventSource",
    ];

    /// <param name="files">With all assemblies that the hooks name.</param>
    /// <param name="owners">The classes that have the hooks.</param>
    public static List<SiteFile> WithHooks(List<SiteFile> files, params Type[] owners)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-hooks-");
        try
        {
            var patched = folder.CreateSubdirectory("patched").FullName;
            files.ForEach(file => File.WriteAllBytes(Path.Combine(folder.FullName, file.Name), file.Bytes));
            Patcher.Patch(folder.FullName, patched, [.. owners.SelectMany(HookAttribute.SitesOf).Select(hook => hook.Site)]);
            return files.ConvertAll(file =>
                Path.Combine(patched, file.Name) is var path && File.Exists(path) ? file with { Bytes = File.ReadAllBytes(path) } : file);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
