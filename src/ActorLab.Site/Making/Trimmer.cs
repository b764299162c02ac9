using System.Reflection;
using System.Runtime.Loader;
using ActorLab.Playground;

namespace ActorLab.Site;

internal sealed record SiteFile(string Name, byte[] Bytes)
{
    /// <summary>The parts of it that <see cref="MetadataColumns"/> has rearranged.</summary>
    public IReadOnlyList<TransposedTable> Tables { get; init; } = [];
}

/// <summary>Runs .NET's own trimmer.</summary>
internal static class Trimmer
{
    /// <summary>These are not roots, but much of them stays, and nothing reads their attributes.</summary>
    private static readonly string[] Tools = ["ActorLab.Checking", "ActorLab.Workbench", "ActorLab.Console", "ActorLab.Playground"];

    private static readonly string[] FeaturesLeftOut =
    [
        "System.Diagnostics.Tracing.EventSource.IsSupported", "System.Diagnostics.Debugger.IsSupported",
        "System.Diagnostics.Metrics.Meter.IsSupported", "System.Runtime.Serialization.EnableUnsafeBinaryFormatterSerialization",
        "System.Resources.ResourceManager.AllowCustomResourceTypes", "System.StartupHookProvider.IsSupported",
        "System.Reflection.Metadata.MetadataUpdater.IsSupported", "System.Text.Encoding.EnableUnsafeUTF7Encoding", Engine.WholeFeature,
    ];

    /// <summary>What JavaScript calls, and the generated code that registers it.</summary>
    private const string EngineEntry = """
        <linker>
          <assembly fullname="ActorLab.Playground">
            <type fullname="ActorLab.Playground.Browser" />
            <type fullname="System.Runtime.InteropServices.JavaScript.*" />
          </assembly>
        </linker>
        """;

    /// <summary>
    /// What Akka's engine reaches by reflection: the types in the settings of Akka.Streams, which Akka.Hosting always adds, and what it
    /// writes as JSON, which is the agent's answers and the faults of a saved spec.
    /// </summary>
    private const string ByReflection = """
        <linker>
          <assembly fullname="Akka.Streams">
            <type fullname="Akka.Streams.Serialization.StreamRefSerializer" />
            <type fullname="Akka.Streams.Implementation.StreamRef.*" preserve="nothing" />
          </assembly>
          <assembly fullname="ActorLab.Agent">
            <type fullname="&lt;&gt;f__AnonymousType*" />
          </assembly>
          <assembly fullname="ActorLab.Core">
            <type fullname="ActorLab.Core.FaultAction*" />
            <type fullname="ActorLab.Core.Link*" />
            <type fullname="ActorLab.Core.Wait*" />
            <type fullname="ActorLab.Core.CollectionJson*" />
          </assembly>
        </linker>
        """;

    /// <summary>Returns all members of the roots, and of the other assemblies only what the roots can reach.</summary>
    /// <param name="inputs">Has the trimmer.</param>
    /// <param name="assemblies">All that the roots may need.</param>
    /// <param name="roots">Names of assemblies.</param>
    /// <param name="keepsEngine">Whether the entry of the algorithms' engine is a root too.</param>
    public static List<SiteFile> Trim(Inputs inputs, List<SiteFile> assemblies, IEnumerable<string> roots, bool keepsEngine)
    {
        var folder = Directory.CreateTempSubdirectory("actorlab-trim-");
        try
        {
            var given = folder.CreateSubdirectory("given").FullName;
            var trimmed = folder.CreateSubdirectory("trimmed").FullName;
            assemblies.ForEach(file => File.WriteAllBytes(Path.Combine(given, file.Name), file.Bytes));
            var entry = Path.Combine(folder.FullName, "entry.xml");
            File.WriteAllText(entry, keepsEngine ? EngineEntry : ByReflection);
            foreach (var name in roots.Concat(Tools))
            {
                // The resources are the files of reports, which only the whole engine reads.
                CompilerMetadata.RemoveFrom(Path.Combine(given, $"{name}.dll"), withResources: keepsEngine);
            }

            Run(inputs.Trimmer,
            [
                "-d", given, "-out", trimmed, "--trim-mode", "link", "--action", "link", "--skip-unresolved", "true", "--notrimwarn",
                .. roots.SelectMany(name => new[] { "-a", name, "all" }),
                .. FeaturesLeftOut.SelectMany(feature => new[] { "--feature", feature, "false" }),
                "--feature", "System.Globalization.Invariant", "true", "-x", entry,
                "--feature", "System.TimeZoneInfo.Invariant", keepsEngine ? "true" : "false", // Roles have no calendar.
                "--keep-metadata", keepsEngine ? "none" : "parametername", // JSON needs those of constructors.
            ]);
            foreach (var file in Directory.GetFiles(trimmed, "System.*.dll"))
            {
                UnusedMessages.RemoveFrom(file);
            }

            var kept = Directory.GetFiles(trimmed, "*.dll").Order();
            return [.. kept.Select(file => new SiteFile(Path.GetFileName(file), File.ReadAllBytes(file)))];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static void Run(string program, string[] arguments)
    {
        var code = new FolderFirst(Path.GetDirectoryName(program)!).LoadFromAssemblyPath(program).EntryPoint!.Invoke(null, [arguments]);
        if (code is not 0)
        {
            throw new InvalidOperationException($"The trimmer ended with {code}.");
        }
    }

    /// <summary>The trimmer brings its own version of Cecil.</summary>
    private sealed class FolderFirst(string folder) : AssemblyLoadContext
    {
        protected override Assembly? Load(AssemblyName name) =>
            Path.Combine(folder, $"{name.Name}.dll") is var file && File.Exists(file) ? LoadFromAssemblyPath(file) : null;
    }
}
