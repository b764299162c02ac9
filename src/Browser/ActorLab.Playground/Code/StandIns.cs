namespace ActorLab.Playground;

/// <summary>
/// Takes the place of packages whose whole job the page does itself: giving a node its address, and giving it a console. Many samples
/// call them in a line or two. Their stand-ins are compiled as one more project of the program, and a warning names each.
/// </summary>
internal static class StandIns
{
    private const string ProjectName = "ActorLab.StandIns";

    private const string Docker = """
        namespace Akka.Bootstrap.Docker
        {
            using Akka.Configuration;

            public static class DockerBootstrap
            {
                public static Config BootstrapFromDocker(this Config input, bool assignDefaultHostName = true) => input;
            }
        }
        """;

    private const string Console = """
        namespace Petabridge.Cmd.Host
        {
            public abstract class CommandPaletteHandler;

            public sealed class PetabridgeCmd
            {
                public static PetabridgeCmd Get(Akka.Actor.ActorSystem system) => new();
                public bool RegisterCommandPalette(CommandPaletteHandler handler) => true;
                public void Start() { }
            }
        }

        namespace Petabridge.Cmd.Remote
        {
            public sealed class RemoteCommands : Host.CommandPaletteHandler { public static RemoteCommands Instance => new(); }
        }

        namespace Petabridge.Cmd.Cluster
        {
            public sealed class ClusterCommands : Host.CommandPaletteHandler { public static ClusterCommands Instance => new(); }
        }

        namespace Petabridge.Cmd.Cluster.Sharding
        {
            public sealed class ClusterShardingCommands : Host.CommandPaletteHandler
            {
                public static ClusterShardingCommands Instance => new();
            }
        }
        """;

    private const string HostedConsole = """
        namespace Petabridge.Cmd.Host
        {
            using Akka.Hosting;

            public sealed class PetabridgeCmdOptions
            {
                public string Host { get; set; }
                public int? Port { get; set; }
                public bool? LogPalettesOnStartup { get; set; }
            }

            public static class PetabridgeCmdHostingExtensions
            {
                public static AkkaConfigurationBuilder AddPetabridgeCmd(
                    this AkkaConfigurationBuilder builder, System.Action<PetabridgeCmd> config) => builder;

                public static AkkaConfigurationBuilder AddPetabridgeCmd(
                    this AkkaConfigurationBuilder builder, PetabridgeCmdOptions options, System.Action<PetabridgeCmd> config) => builder;
            }
        }
        """;

    private static readonly StandIn[] All =
    [
        new("Akka.Bootstrap.Docker", "BootstrapFromDocker changes nothing here, because the lab gives the nodes their addresses",
            Unless: ["FromEnvironment("], _ => Docker),
        new("Petabridge.Cmd", "its calls do nothing here, and the page's console takes its place",
            Unless: ["CommandDefinition", "Petabridge.Cmd.Common"],
            source => source.Contains("AddPetabridgeCmd", StringComparison.Ordinal) ? Console + HostedConsole : Console),
    ];

    /// <summary>Puts the project of the stand-ins before the others, if the program needs any.</summary>
    /// <returns>The files, with that project's.</returns>
    public static Dictionary<string, string> AddTo(List<ProgramProject> projects, Dictionary<string, string> files)
    {
        var sources = NeededBy(files).ToDictionary(needed => $"{ProjectName}/{needed.Package}.cs", needed => needed.Code(SourceOf(files)));
        if (sources.Count == 0)
        {
            return files;
        }

        foreach (var project in projects)
        {
            project.References.Add(ProjectName);
        }

        projects.Insert(0, new ProgramProject(ProjectName, ProjectName) { Sources = [.. sources.Keys] });
        return files.UnionBy(sources, file => file.Key).ToDictionary();
    }

    /// <summary>A warning for each stand-in, at the first line that names its package.</summary>
    public static IEnumerable<Mistake> WarningsFor(Dictionary<string, string> files) => NeededBy(files).Select(needed =>
    {
        var (path, text) = files.First(file => ProjectFile.IsSource(file.Key) && needed.IsNamedIn(file.Value));
        var line = Array.FindIndex(text.Split('\n'), needed.IsNamedIn) + 1;
        return Mistake.At(path, line, $"The lab replaces {needed.Package}: {needed.Effect}.") with { IsWarning = true };
    });

    private static string SourceOf(Dictionary<string, string> files) =>
        string.Join('\n', files.Where(file => ProjectFile.IsSource(file.Key)).Select(file => file.Value));

    private static IEnumerable<StandIn> NeededBy(Dictionary<string, string> files)
    {
        var source = SourceOf(files);
        return All.Where(standIn => standIn.IsNamedIn(source)
            && !standIn.Unless.Append($"namespace {standIn.Package}").Any(word => source.Contains(word, StringComparison.Ordinal)));
    }

    /// <param name="Package">Also the start of its namespaces.</param>
    /// <param name="Effect">What the reader is told.</param>
    /// <param name="Unless">A program with one of these words needs more of the package, and is told that the tab lacks it.</param>
    /// <param name="Code">Gives its source, from that of the program.</param>
    private sealed record StandIn(string Package, string Effect, string[] Unless, Func<string, string> Code)
    {
        public bool IsNamedIn(string text) => text.Contains($"using {Package}", StringComparison.Ordinal);
    }
}
