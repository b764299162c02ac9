using System.Text.RegularExpressions;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>An application that is built and ready to start.</summary>
/// <param name="Name">For people: that of its description, or of its programs.</param>
/// <param name="Request">How it was named.</param>
/// <param name="Nodes">The program of each node, from n1 on.</param>
public sealed partial record Application(string Name, AppRequest Request, IReadOnlyList<ProgramManifest> Nodes)
{
    public const int MaxNodes = 9;

    private const int UsualNodes = 3;

    /// <summary>How long a node may take to stop before it is killed. A generic host gives its services 30 s.</summary>
    public static readonly TimeSpan StopLimit = TimeSpan.FromSeconds(35);

    /// <summary>See <see cref="AgentConfig.Description"/>.</summary>
    public string? Description { get; init; }

    public IReadOnlyList<WorkloadManifest> Workloads { get; init; } = [];

    public IReadOnlyList<CommandManifest> Commands { get; init; } = [];

    /// <summary>The hosts of the description's services.</summary>
    public IReadOnlyList<string> Services { get; init; } = [];

    /// <summary>What its command line and its description allow real processes: the entries of an <see cref="Allowance"/>.</summary>
    public IReadOnlyList<string> Allowed { get; init; } = [];

    public RedisUse RedisUse { get; init; }

    /// <summary>The program of its private Redis, once a simulation has made that; otherwise null.</summary>
    public ProgramManifest? Redis { get; init; }

    /// <summary>False if its programs do not use Akka.Cluster.</summary>
    public bool HasCluster { get; init; } = true;

    /// <inheritdoc cref="AppManifest.HasSetUp"/>
    public bool HasSetUp { get; init; }

    /// <summary>False once its nodes were seen to neither configure nor use one.</summary>
    public bool MayHaveJournal { get; init; } = true;

    public AppDemands Demands { get; init; } = new();

    /// <summary>The build that an upgrade starts from; null without one.</summary>
    public Application? Older { get; init; }

    /// <summary>Whether Cluster Bootstrap may form its cluster in a simulation.</summary>
    public bool HasDiscovery { get; init; }

    [System.Text.Json.Serialization.JsonIgnore]
    public bool IsBuiltIn => Description?.EndsWith($"#{BuiltInApp.Type}", StringComparison.Ordinal) == true;

    /// <summary>Builds what needs building, and reads the description if there is one.</summary>
    /// <param name="request">What to build.</param>
    /// <param name="nodes">What <c>--nodes</c> says; null if it is not given.</param>
    /// <param name="progress">Told what is going on.</param>
    /// <param name="stopped">Ends a build, and leaves no process.</param>
    /// <exception cref="BadInput">It is not there, does not build, or the counts make no sense.</exception>
    public static async Task<Application> Of(AppRequest request, int? nodes, Action<string> progress, CancellationToken stopped)
    {
        Workbench.Secrets.Keep(GivenSecrets.Of(request));
        var programs = new List<ProgramManifest>(request.Draft ?? []);
        (string Library, AppManifest Manifest)? described = null;
        var toBuild = request.Draft is null ? request.Apps : [];
        foreach (var (path, type, count, roles) in toBuild.Select(Split))
        {
            var building = request.Subject switch
            {
                Subject.Tests { Source: TestSource.Project } => AppBuild.OfTests(path, progress, stopped),
                Subject.Tests => AppBuild.Of(path, progress, stopped, isTest: true),
                _ => AppBuild.Of(path, progress, stopped, isTest: false, request.Compiler),
            };
            var built = await building.ConfigureAwait(false);
            if (request.Subject is Subject.Tests || (type is null && !built.IsDescription))
            {
                var usual = request.Apps.Count == 1 && FormsCluster(built.Library) ? UsualNodes : 1;
                programs.Add(new ProgramManifest(built.Library, count ?? usual, roles, [], []));
                continue;
            }

            if (request.Apps.Count > 1 || count is not null)
            {
                throw new BadInput(
                    $"{path} is a description, which says itself what the nodes run: give it as the only --app, with no count.");
            }

            var describing = AppBuild.Describe(built.Library, type, path, request.Allowed ?? [], stopped);
            described = (built.Library, await describing.ConfigureAwait(false));
            programs.AddRange(
                described.Value.Manifest.Programs.Select(one => one with { Path = AppBuild.OriginalOf(one.Path, built.Library) }));
        }

        foreach (var program in programs)
        {
            RuntimeSettings.Of(program.Path); // one that cannot get the agent is refused before any starts
        }

        var name = request.TestName ?? described?.Manifest.Type.Split('.', '+')[^1]
            ?? string.Join(" + ", programs.Select(program => Path.GetFileNameWithoutExtension(program.Path)).Distinct());
        if (described?.Manifest.Type == BuiltInApp.Type)
        {
            name = BuiltInApp.Name;
        }

        if (described?.Manifest.NeedsPostgres == true && !request.UsesPostgres)
        {
            throw new BadInput($"{name} {Workbench.FaultTable.NeedsOwnPostgres}");
        }

        var application = new Application(name, request, Spread(programs, nodes))
        {
            Description = described is var (library, manifest) ? $"{library}#{manifest.Type}" : null,
            Workloads = described?.Manifest.Workloads ?? [],
            Commands = described?.Manifest.Commands ?? [],
            Services = described?.Manifest.Services ?? [],
            Allowed = [.. request.Allowed ?? [], .. AllowedEntries.Read(described?.Manifest.Allowed ?? [])],
            RedisUse = described?.Manifest.Redis is { } use and not RedisUse.None ? use
                : request.UsesRedis ? RedisUse.Replicated
                : RedisUse.None,
            HasSetUp = described?.Manifest.HasSetUp == true,
            HasCluster = programs.Exists(one => FormsCluster(one.Path)),
            HasDiscovery = !request.ForcesSeeds && programs.TrueForAll(one => AppBuild.HasAssembly(one.Path, "Akka.Management")),
            Demands = described?.Manifest.Demands ?? new(),
        };
        Workbench.Secrets.Keep(GivenSecrets.Of(application));
        var names = NodeId.Range(application.Nodes.Count).Select(node => node.Name);
        if (application.Demands.Scenario.SelectMany(step => step.Nodes).Except(names).FirstOrDefault() is { } unknown)
        {
            throw new BadInput($"The scenario names {SafeText.Shorten(unknown, 40)}, and {name} has only {string.Join(", ", names)}.");
        }

        return request.UpgradeFrom is not { } older
            ? application
            : application with { Older = await application.OlderBuild(older, nodes, progress, stopped).ConfigureAwait(false) };

        bool FormsCluster(string library) =>
            request.Subject is Subject.Tests || (!request.HasNoCluster && AppBuild.HasAssembly(library, "Akka.Cluster"));
    }

    /// <summary>Like <see cref="Of"/>, for real processes.</summary>
    /// <exception cref="BadInput">It has services, so its nodes would reach the real ones.</exception>
    public static async Task<Application> OnProcesses(AppRequest request, int? nodes, Action<string> progress, CancellationToken stopped)
    {
        if (request.UpgradeFrom is not null)
        {
            throw new BadInput("An upgrade runs only in simulation: leave --on-cluster out.");
        }

        var application = await Of(request, nodes, progress, stopped).ConfigureAwait(false);
        if (application.RedisUse != RedisUse.None)
        {
            throw new BadInput($"{application.Name} needs the lab's own Redis, which only a simulation has: use lab simulate.");
        }

        if (!application.IsBuiltIn)
        {
            AppConfinement.Require(application.Allowed);
        }

        // On processes, the agent refuses any other program without a cluster, and says what it lacks.
        var isPlainService = application.Description is not null && !application.Nodes.Any(one => AppBuild.HasAssembly(one.Path, "Akka"));
        application = application with { HasCluster = !isPlainService };
        return application.Services is [var host, ..]
            ? throw new BadInput(
                $"{application.Name} has the service {host}, and real processes would reach the real one: use lab simulate.")
            : application;
    }

    /// <summary>The first nodes, and then their <see cref="Twins"/>.</summary>
    public string[] Hosts()
    {
        var first = NodeId.Range(Nodes.Count).Select(node => node.Name).ToList();
        return [.. first, .. first.Select(Twins.OtherOf)];
    }

    /// <summary>How many of its first nodes have all its programs. A scenario names nodes, so it keeps them all.</summary>
    public int FewestNodes()
    {
        var kinds = Nodes.Select(AgentJson.Write).ToList();
        return Demands.Scenario.Length > 0 ? Nodes.Count : kinds.Max(kinds.IndexOf) + 1;
    }

    /// <summary>The same programs on fewer nodes.</summary>
    public Application WithFirstNodes(int count) => this with { Nodes = [.. Nodes.Take(count)], Older = Older?.WithFirstNodes(count) };

    /// <summary>With more nodes like its last one.</summary>
    public Application WithMoreNodes(int count) => this with { Nodes = [.. Nodes, .. Enumerable.Repeat(Nodes[^1], count)] };

    /// <summary>Why a running lab cannot get another node, as a sentence; null if it can.</summary>
    public string? WhyCannotGrow() => Nodes switch
    {
        { Count: >= MaxNodes } => $"A lab has at most {MaxNodes} nodes: node start starts one that is down.",
        [.., { HasStableIdentity: true }] => $"The description gives n{Nodes.Count} a stable identity, so no node like it is added.",

        // A program may create its actor system anew. Its agent then founds a cluster only if it knows of no other node.
        [_] when !IsBuiltIn => "A lab with a single node of your application cannot grow: start it with --nodes 2 --without n2.",
        _ => null,
    };

    public ProgramManifest ProgramOf(string host) => Nodes[Array.IndexOf(Hosts(), Twins.PlaceOf(host))];

    /// <summary>See <see cref="AgentConfig.SameProgram"/>.</summary>
    public string[] NodesLike(string node)
    {
        var all = NodeId.Range(Nodes.Count).Zip(Nodes, (id, program) => (id.Name, program.Path)).ToList();
        var own = ProgramOf(node).Path;
        return [.. all.Where(one => one.Path == own).Select(one => one.Name)];
    }

    /// <summary>What a node's environment has beside the lab's own. A later pair wins.</summary>
    public IEnumerable<KeyValuePair<string, string>> VariablesOf(string node, ProgramManifest program)
    {
        const string webRoot = "ASPNETCORE_WEBROOT";

        // A build leaves the pages in the project's folder.
        var pages = Path.GetFullPath("../../../../wwwroot", program.Path);
        var hasPages = Directory.Exists(pages) && Environment.GetEnvironmentVariable(webRoot) is null;
        KeyValuePair<string, string>[] first = hasPages ? [new(webRoot, pages)] : [];
        return [.. first, .. program.Environment, .. Request.Environment, new("ACTORLAB_NODE", $"n{Array.IndexOf(Hosts(), node) + 1}")];
    }

    /// <summary>A path that exists is taken as it is, whatever letters it has.</summary>
    internal static (string Path, string? Type, int? Count, string[] Roles) Split(string app)
    {
        if (BuiltInApp.IsNamedBy(app))
        {
            return Split(BuiltInApp.Description);
        }

        if (Path.Exists(app) || Spec().Match(app) is not { Success: true, Groups: var parts })
        {
            return (app, null, null, []);
        }

        return (parts["path"].Value, parts["type"].Success ? parts["type"].Value : null,
            parts["count"].Success ? int.Parse(parts["count"].Value, System.Globalization.CultureInfo.InvariantCulture) : null,
            parts["roles"].Value.Split(',', StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>An older description speaks for itself. An older program takes the place of the one with its name in this one.</summary>
    private async Task<Application> OlderBuild(string path, int? nodes, Action<string> progress, CancellationToken stopped)
    {
        if (!Path.Exists(Split(path).Path))
        {
            throw new BadInput($"There is no {SafeText.Shorten(path, 200)}: --upgrade-from needs the old project, dll or description.");
        }

        var older = await Of(Request with { Apps = [path], UpgradeFrom = null }, nodes, progress, stopped).ConfigureAwait(false);
        if (older.Description is not null)
        {
            return older.Nodes.Count == Nodes.Count && older.Workloads.SequenceEqual(Workloads)
                ? older
                : throw new BadInput($"{path} has other nodes or workloads than {Name}: name the old program itself with --upgrade-from.");
        }

        var library = older.Nodes[0].Path;
        bool IsReplaced(ProgramManifest one) => Path.GetFileName(one.Path) == Path.GetFileName(library);
        if (!Nodes.Any(IsReplaced) || Nodes.Any(one => one.Path == library))
        {
            throw new BadInput($"--upgrade-from needs another build of {Path.GetFileName(Nodes[0].Path)}, in a folder of its own.");
        }

        return this with { Nodes = [.. Nodes.Select(one => IsReplaced(one) ? one with { Path = library } : one)] };
    }

    private static List<ProgramManifest> Spread(List<ProgramManifest> programs, int? nodes)
    {
        if (programs is [var only] && nodes is { } count)
        {
            programs = [only with { Count = count }];
        }

        var all = programs.Sum(program => (long)program.Count);
        return programs.Count == 0 ? throw new BadInput("The description has no nodes: call Nodes<T>(3) with a type of the program.")
            : all > MaxNodes || programs.Exists(program => program.Count < 1)
                ? throw new BadInput(
                    $"That makes {Counted.Of(all, "node")}: each program needs at least one, and a lab has at most {MaxNodes}.")
            : nodes is not null && nodes != all ? throw new BadInput($"The programs have {all} nodes, not {nodes}: leave --nodes out.")
            : [.. programs.SelectMany(program => Enumerable.Repeat(program, program.Count))];
    }

    [GeneratedRegex(@"^(?<path>.+?)(#(?<type>[\w.+]+))?(:(?<count>[0-9]{1,4})(:(?<roles>[\w,-]+))?)?$")]
    private static partial Regex Spec();
}
