using ActorLab.BrowserCluster;
using ActorLab.Seeded;

namespace ActorLab.Playground;

/// <summary>The assemblies that run Akka.Cluster in a browser. Akka's own are as published, and two of .NET's have hooks.</summary>
internal static class AkkaPack
{
    /// <summary>Settings name their types, and Akka creates its actors by reflection.</summary>
    public static readonly string[] Untrimmed =
    [
        "ActorLab.BrowserCluster", "ActorLab.Bank", "Akka", "Akka.Remote", "Akka.Cluster", "Akka.Cluster.Tools", "Akka.Cluster.Sharding",
        "Akka.Coordination", "Akka.DistributedData", "Akka.Persistence",
    ];

    /// <summary>All that it has beside .NET and the engine of the algorithms.</summary>
    public static readonly string[] Assemblies =
    [
        .. Untrimmed, "ActorLab.Agent", "ActorLab.Inspection", "ActorLab.Cluster", "ActorLab.Seeded",
        "Akka.Discovery", "Google.Protobuf", "Newtonsoft.Json", "Microsoft.Extensions.ObjectPool", "BouncyCastle.Cryptography",
        "System.Configuration.ConfigurationManager", "ActorLab.Exhibits",
    ];

    /// <summary>What a reader's actors may refer to, beside the assemblies that the exhibits use.</summary>
    public static readonly string[] Modules = ["Akka.Cluster.Tools", "Akka.Cluster.Sharding", "Akka.Persistence", "Newtonsoft.Json"];

    public static List<SiteFile> WithHooks(List<SiteFile> files)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-hooks-");
        try
        {
            var patched = folder.CreateSubdirectory("patched").FullName;
            files.ForEach(file => File.WriteAllBytes(Path.Combine(folder.FullName, file.Name), file.Bytes));
            Patcher.Patch(folder.FullName, patched, [.. HookAttribute.SitesOf(typeof(LoopHooks)).Select(hook => hook.Site)]);
            return files.ConvertAll(file =>
                Path.Combine(patched, file.Name) is var path && File.Exists(path) ? file with { Bytes = File.ReadAllBytes(path) } : file);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
