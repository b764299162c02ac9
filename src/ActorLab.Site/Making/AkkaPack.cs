using ActorLab.Applications;
using ActorLab.BrowserPrograms;
using ActorLab.Playground;
using ActorLab.Seeded;

namespace ActorLab.Site;

/// <summary>The assemblies that run Akka.Cluster in a browser.</summary>
internal static class AkkaPack
{
    /// <summary>Settings name their types, and Akka creates its actors by reflection.</summary>
    public static readonly string[] Untrimmed =
    [
        "ActorLab.BrowserCluster", "ActorLab.BrowserPrograms", "Akka", "Akka.Remote", "Akka.Cluster", "Akka.Cluster.Tools",
        "Akka.Cluster.Sharding", "Akka.Coordination", "Akka.DistributedData", "Akka.Persistence", "Akka.Hosting",
        "Akka.DependencyInjection", .. PrecompiledBank.AssemblyNames,
    ];

    /// <summary>What the engine needs beside the libraries that a program may refer to.</summary>
    public static readonly string[] Host =
    [
        "ActorLab.BrowserCluster", "ActorLab.BrowserPrograms", "ActorLab.Applications", "ActorLab.Inspection", "ActorLab.Seeded",
        "Microsoft.Extensions.ObjectPool", "Microsoft.Extensions.Diagnostics", "Microsoft.Extensions.FileSystemGlobbing",
        "Microsoft.Extensions.Logging.EventLog", "Microsoft.Extensions.Logging.EventSource",
    ];

    /// <summary>The trimmer would keep much of these, for code that the bank never runs.</summary>
    private static readonly string[] NotForBank =
        ["System.Reflection.Metadata.dll", "Akka.Persistence.Query.dll", "Akka.Persistence.Sql.dll", "linq2db.dll"];

    public static bool MayServeBank(SiteFile file) => !NotForBank.Contains(file.Name);

    /// <summary>The bank, as the page's own compiler would make it.</summary>
    public static List<SiteFile> CompileBank(Inputs inputs)
    {
        var (code, mistakes) = new ProgramCompiler(new CompilerInputs(inputs.Read), inputs.Read).Compile(BankSources.Files);
        return code?.Assemblies.Length == PrecompiledBank.AssemblyNames.Length
            ? [.. PrecompiledBank.AssemblyNames.Zip(code.Assemblies, (name, image) => new SiteFile($"{name}.dll", image))]
            : throw new InvalidOperationException($"The bank does not compile: {string.Join(' ', mistakes)}");
    }

    /// <param name="files">With all assemblies that the hooks name.</param>
    public static List<SiteFile> WithHooks(List<SiteFile> files)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-hooks-");
        try
        {
            var patched = folder.CreateSubdirectory("patched").FullName;
            files.ForEach(file => File.WriteAllBytes(Path.Combine(folder.FullName, file.Name), file.Bytes));
            Patcher.Patch(folder.FullName, patched, [.. ProgramHooks.Owners.SelectMany(HookAttribute.SitesOf).Select(hook => hook.Site)]);
            return files.ConvertAll(file =>
                Path.Combine(patched, file.Name) is var path && File.Exists(path) ? file with { Bytes = File.ReadAllBytes(path) } : file);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
