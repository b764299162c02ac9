namespace ActorLab.Playground;

/// <summary>
/// Takes the place of packages whose whole job the page does itself: giving a node its address, its seed nodes and a console, and listing
/// its routes. Many samples call them in a line or two. Their stand-ins are compiled as one more project of the program, and a warning
/// names each. A lambda that sets options is never called, so it takes them as <c>dynamic</c>.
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

    private const string Management = """
        namespace Akka.Management
        {
            using Akka.Hosting;

            public static class AkkaHostingExtensions
            {
                public static AkkaConfigurationBuilder WithAkkaManagement(this AkkaConfigurationBuilder builder, string hostName = null,
                    int? port = null, string bindHostname = null, int? bindPort = null, bool autoStart = true) => builder;

                public static AkkaConfigurationBuilder WithAkkaManagement(
                    this AkkaConfigurationBuilder builder, System.Action<dynamic> configure, bool autoStart = true) => builder;
            }
        }

        namespace Akka.Management.Cluster.Bootstrap
        {
            using Akka.Hosting;

            public static class AkkaHostingExtensions
            {
                public static AkkaConfigurationBuilder WithClusterBootstrap(this AkkaConfigurationBuilder builder,
                    string serviceName = null, string serviceNamespace = null, string portName = null, int? requiredContactPoints = null,
                    bool? newClusterEnabled = null, bool autoStart = true) => builder;

                public static AkkaConfigurationBuilder WithClusterBootstrap(
                    this AkkaConfigurationBuilder builder, System.Action<dynamic> configure, bool autoStart = true) => builder;
            }
        }

        namespace Akka.Discovery.KubernetesApi
        {
            using Akka.Hosting;

            public static class AkkaHostingExtensions
            {
                public static AkkaConfigurationBuilder WithKubernetesDiscovery(
                    this AkkaConfigurationBuilder builder, string podLabelSelector = null) => builder;

                public static AkkaConfigurationBuilder WithKubernetesDiscovery(
                    this AkkaConfigurationBuilder builder, System.Action<dynamic> configure) => builder;
            }
        }

        namespace Akka.Discovery.Config.Hosting
        {
            using Akka.Hosting;

            public sealed class Service
            {
                public string Name { get; set; }
                public string[] Endpoints { get; set; }
            }

            public static class AkkaHostingExtensions
            {
                public static AkkaConfigurationBuilder WithConfigDiscovery(
                    this AkkaConfigurationBuilder builder, System.Action<dynamic> configure) => builder;
            }
        }
        """;

    private const string ApiDocuments = """
        namespace Microsoft.OpenApi
        {
            public sealed class OpenApiInfo { public string Title, Version, Description; }
            namespace Models { public sealed class OpenApiInfo { public string Title, Version, Description; } }
        }

        namespace Microsoft.Extensions.DependencyInjection
        {
            public static class ApiDocumentServices
            {
                public static IServiceCollection AddSwaggerGen(this IServiceCollection all, System.Action<dynamic> setup = null) => all;
                public static IServiceCollection AddOpenApi(this IServiceCollection all, System.Action<dynamic> setup = null) => all;
                public static IServiceCollection AddOpenApi(
                    this IServiceCollection all, string name, System.Action<dynamic> setup = null) => all;
            }
        }

        namespace Microsoft.AspNetCore.Builder
        {
            public static class ApiDocumentRoutes
            {
                public static IApplicationBuilder UseSwagger(this IApplicationBuilder app, System.Action<dynamic> setup = null) => app;
                public static IApplicationBuilder UseSwaggerUI(this IApplicationBuilder app, System.Action<dynamic> setup = null) => app;
                public static IEndpointConventionBuilder MapOpenApi(this Routing.IEndpointRouteBuilder app, string pattern = "") =>
                    app.MapGroup("");
                public static T WithOpenApi<T>(this T route) where T : IEndpointConventionBuilder => route;
            }
        }
        """;

    private static readonly StandIn[] All =
    [
        new("Akka.Management", "its calls do nothing here, because the lab gives the nodes their seed nodes",
            Unless: ["AkkaManagement.Get", "AkkaManagementSetup", "AkkaManagementOptions"], _ => Management),
        new("Swagger and OpenAPI", "their calls do nothing here, and Requests lists the routes", Unless: [], _ => ApiDocuments)
        {
            Words = [".AddSwaggerGen(", ".UseSwagger", ".AddOpenApi(", ".MapOpenApi(", ".WithOpenApi("],
        },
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
        /// <summary>A program with one of these needs it.</summary>
        public string[] Words { get; init; } = [$"using {Package}"];

        public bool IsNamedIn(string text) => Array.Exists(Words, word => text.Contains(word, StringComparison.Ordinal));
    }
}
