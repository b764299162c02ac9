using System.Reflection;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>The assemblies of a reader's program, and which of them each node runs. All nodes and all runs share this one copy.</summary>
internal sealed record LoadedProgram
{
    private readonly Type? _description;

    /// <exception cref="BadInput">Its description cannot be used.</exception>
    public LoadedProgram(Compiled code)
        : this(OwnAssemblies.LoadAfresh(code.Assemblies))
    {
        var calls = code.Assemblies.SelectMany(ImageReferences.CallsIn).ToList();
        NeedsOwnAddresses = HasTests || calls.Exists(
            call => call is ("Cluster", "Join" or "JoinAsync" or "JoinSeedNodes" or "JoinSeedNodesAsync") or ("ClusterClient", _));
        DiscoversSeeds = calls.Exists(call => call.Member is "BootstrapFromDocker" or "WithClusterBootstrap");
        IsWeb = Uses(ProgramLibraries.AspNet);
        UsesImmutableHashes = code.Assemblies.Any(ImageReferences.NamesImmutableHashes);
    }

    /// <inheritdoc cref="LoadedProgram(Compiled)"/>
    public LoadedProgram(Assembly[] assemblies)
    {
        Assemblies = assemblies;
        Current = this;
        CurrentProcess.IsOfProgram = assemblies.Contains;
        FakeData = new FakeData(Assemblies);
        _description = FindDescription();
        Manifest = _description is null ? null : ReadManifest();
        Nodes = Manifest is null ? NodesWithoutDescription() : [.. Manifest.Programs.SelectMany(NodesOf)];
        if (Nodes.Count is 0 or > NodeAddresses.MaxNodes)
        {
            throw new BadInput($"That makes {Counted.Of(Nodes.Count, "node")}, and a page runs from 1 to {NodeAddresses.MaxNodes}.");
        }

        var unknown = Manifest?.Demands.Scenario.SelectMany(step => step.Nodes).Except(NodeAddresses.Ports.Keys.Take(Nodes.Count));
        if (unknown?.FirstOrDefault() is { } name)
        {
            throw new BadInput($"The scenario names {SafeText.Shorten(name, 40)}, and the description has no such node.");
        }
    }

    /// <summary>The one that was loaded last.</summary>
    public static LoadedProgram? Current { get; private set; }

    /// <summary>Each comes after those that it refers to.</summary>
    public Assembly[] Assemblies { get; }

    /// <summary>What the lab's own work can load.</summary>
    public ProcessAssemblies All => field ??= new ProcessAssemblies(Assemblies, lacking: []);

    public bool HasTests => Array.Exists(Assemblies, IsOfTests);

    public FakeData FakeData { get; }

    /// <inheritdoc cref="IPageApplication.Typed"/>
    public Dictionary<string, bool> Typed { get; } = [];

    /// <summary>The assembly of files that have no project; null if they have one.</summary>
    public Assembly? OfLooseFiles => Array.Find(Assemblies, assembly => NameOf(assembly) == "Program");

    /// <summary>Null without a description.</summary>
    public AppManifest? Manifest { get; init; }

    /// <summary>Whether it has the bank's description, edited or not.</summary>
    public bool IsBank => Manifest?.Type == BuiltInApp.Type;

    /// <summary>Whether it is known to have no other clients, no other stores, and no replicas that lag.</summary>
    public bool IsPrecompiledBank { get; init; }

    /// <summary>Without a description, one node for each project that is a program.</summary>
    public List<NodeStart> Nodes { get; init; }

    /// <summary>Whether it joins or contacts a cluster by addresses in its code, which would not work with those of the lab.</summary>
    public bool NeedsOwnAddresses { get; }

    /// <summary>Whether it asks its deployment for seed nodes, through a package that the tab replaces.</summary>
    public bool DiscoversSeeds { get; }

    /// <summary>Only such a program has the libraries of ASP.NET Core, and an <c>HttpClient</c> that reaches its nodes.</summary>
    public bool IsWeb { get; }

    /// <summary>Only such a program gets each process's own order of immutable sets, because that slows down Akka's sets too.</summary>
    public bool UsesImmutableHashes { get; }

    /// <summary>The name that an assembly has when <c>dotnet build</c> makes it.</summary>
    public static string NameOf(Assembly assembly) => assembly.GetName().Name![..^(Compiler.Actors.Length + 1)];

    /// <summary>Whether its code refers to a library whose name begins like this.</summary>
    public bool Uses(string library) => Assemblies.SelectMany(assembly => assembly.GetReferencedAssemblies())
        .Any(name => name.Name!.StartsWith(library, StringComparison.Ordinal));

    /// <summary>Each process has an instance of its own.</summary>
    public ClusterApp CreateDescription() => (ClusterApp)Activator.CreateInstance(_description!, nonPublic: true)!;

    /// <summary>The program as the workloads and the storms of a simulation know it.</summary>
    /// <param name="cluster">Its nodes have started. Without a description, they are copies of one program.</param>
    public Application ToApplication(LiveCluster cluster)
    {
        var nodes = Manifest is null ? cluster.Nodes.Select(_ => Nodes[0]) : Nodes;
        return new(Manifest?.Type ?? "", new AppRequest([]), [.. nodes.Select(node => node.Manifest)])
        {
            Workloads = Manifest?.Workloads ?? [],
            Services = Manifest?.Services ?? [],
            Demands = Manifest?.Demands ?? new(),
            HasCluster = cluster.Nodes.Any(node => node.Membership is not null),
        };
    }

    /// <summary>The assemblies in the folder of a program. A description is loaded into each process, and brings all projects.</summary>
    public Assembly[] DeployedWith(Assembly program) => _description is not null ? Assemblies :
    [
        .. program.GetCustomAttributes<AssemblyMetadataAttribute>().Where(metadata => metadata.Key == ProgramAssembly.ReferenceKey)
            .SelectMany(reference => DeployedWith(Assemblies.First(assembly => NameOf(assembly) == reference.Value)))
            .Append(program).Distinct(),
    ];

    private static bool IsOfTests(Assembly assembly) => assembly.EntryPoint?.DeclaringType!.Name == TestProjects.MainType;

    private Type? FindDescription()
    {
        var found = Assemblies.Where(assembly => assembly.GetReferencedAssemblies().Any(name => name.Name == "ActorLab.Agent"))
            .SelectMany(assembly => assembly.GetTypes()).Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(ClusterApp))).ToList();
        return found.Count < 2
            ? found.FirstOrDefault()
            : throw new BadInput(
                $"The page runs one description: make all but one of {string.Join(", ", found.Select(type => type.Name))} abstract.");
    }

    private AppManifest ReadManifest()
    {
        AppManifest manifest;
        try
        {
            new StaticFields().Enter();
            CodeGuard.BeginMoment(EventLoop.Current.Now);
            manifest = CreateDescription().ToManifest();
        }
        catch (Exception error) when (error is TargetInvocationException or MissingMethodException)
        {
            throw new BadInput($"The description {_description!.Name} cannot be created: {error.GetBaseException().Message}");
        }

        var lacking = manifest switch
        {
            { NeedsPostgres: true } => "PostgreSQL",
            { Redis: not RedisUse.None } => "Redis",
            { Services: [var host, ..] } when !Uses(ProgramLibraries.AspNet) => $"the service {host} for a program without a web server",
            _ => null,
        };
        return lacking is null
            ? manifest
            : throw new BadInput($"The description needs {lacking}, which the tab does not have: lab simulate --app runs it.");
    }

    private IEnumerable<NodeStart> NodesOf(ProgramManifest group)
    {
        var name = Path.GetFileNameWithoutExtension(group.Path);
        var program = Array.Find(Assemblies, assembly => NameOf(assembly) == name && assembly.EntryPoint is not null)
            ?? throw new BadInput($"The description names {SafeText.Shorten(name, 60)}, which is not a program among these files.");
        return Enumerable.Repeat(new NodeStart(program, group), Math.Clamp(group.Count, 0, 1_000));
    }

    /// <summary>What calls itself a client or a front end starts last. The parts before a dot name the whole solution.</summary>
    private List<NodeStart> NodesWithoutDescription() =>
    [
        .. Assemblies.Where(assembly => assembly.EntryPoint is not null)
            .Except(Assemblies.Where(IsOfTests).SelectMany(tests => DeployedWith(tests).Except([tests])))
            .OrderBy(assembly => NameOf(assembly).Split('.')[^1].ToLowerInvariant() is var name
                && (name.Contains("client") || name.Contains("front")))
            .Select(assembly => new NodeStart(assembly, LaunchSettings.Of(assembly))),
    ];
}
