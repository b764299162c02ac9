using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Akka.Configuration;
using Serilog;

namespace ActorLab.Controller;

/// <summary>
/// Puts the parts of a lab together, and takes them down in order: for <c>lab up</c> and for temporary labs. Only the classes that
/// assemble a lab have this object. Each part gets the few others that it needs.
/// </summary>
public sealed class LabParts : IAsyncDisposable
{
    private const string LogTemplate = "{Timestamp:yyyy-MM-dd HH:mm:ss.fff zzz} {Level:u3} {Message:lj}{NewLine}{Exception}";

    /// <summary>Nothing runs yet.</summary>
    /// <param name="catalogue">What the nodes can run.</param>
    /// <param name="options">What was asked for.</param>
    /// <param name="folder">The lab's, locked.</param>
    /// <param name="token">The lab's token, and the file that nodes read it from.</param>
    /// <param name="log">The lab's.</param>
    /// <param name="names">Of the nodes; n1, n2 and so on if not given.</param>
    /// <exception cref="BadInput">A scenario cannot be built for these nodes, or its disks are of another shape.</exception>
    public LabParts(
        ScenarioCatalogue catalogue, UpOptions options, DataFolder folder, (string File, string Text) token, ILogger log,
        IEnumerable<NodeId>? names = null)
    {
        Options = ShardedLab.Enable(catalogue, options);
        Folder = folder;
        Log = log;
        (var hocon, Limits) = HoconOf(Options);
        if (NodeSystem.HasTls(hocon) || options.Machines is { Spread: true })
        {
            folder.MakeCertificate();
        }

        HasResolver = options.Programs is not null || ShardingSetup.HasResolver(hocon);
        Setup = new NodePreparation(folder, Options, token.File);
        Nodes = new NodeClient(node => Setup.Ports[node].ControlPort, token.Text) { Piped = options.Piped };
        Supervisor = new Supervisor(
            (names ?? NodeId.Range(options.Shape.Nodes + (options.Programs is null ? 0 : folder.Run.AddedNodes))).Select(id => id.Name),
            (node, all) => Setup.Prepare(node, all, Board!.Current, Faults!.Current),
            folder.NodeOutput,
            Limits.EndLimit);
        Supervisor.NotesEndsIn(folder);
        Faults = new FaultPlans(Supervisor, options.Programs is null ? Nodes.Apply : ApplyToProgram, edit => log.Information(
            "Faults: {What}; cut: {Cuts}; {Rules} rules for links", edit.What, edit.Plan.Cuts.ToString(), edit.Plan.Links.Count));
        Board = new ScenarioBoard(catalogue, folder, Supervisor, hocon, Nodes.Run) { Postgres = options.Postgres };
        foreach (var name in options.Run)
        {
            var before = folder.Run.Disks.FirstOrDefault(disk => disk.Name == name);
            Board.Start(name, before?.Parameters ?? new Dictionary<string, int>(), fresh: false);
        }

        Striker = new FaultStriker(Supervisor, Faults);
        Player = new FaultPlayer(Striker, log);
        Survey = new NodeSurvey(Supervisor, Nodes, Board, Faults);
        Disks = new DiskWatch(folder, Board, Survey);
        if (options is { Programs: null, Piped: null, Shape.Store: not "memory" })
        {
            Nodes.HearsStatus = (node, status) => Disks.See(node, status.Incarnation);
            Setup.LastIncarnationOf = Disks.LastIncarnationOf;
        }

        Machines = new LabMachines(folder, Options, Setup, Supervisor, Board, Faults, token.Text);
        Supervisor.Elsewhere = Machines.Start;
        Nodes.ClockOffset = node => Machines.Of(node)?.Clock?.Offset ?? TimeSpan.Zero;
        Time = new LabTime(Board, Supervisor, Faults, Nodes.MoveTime, log);
        Nodes.WasTimeHeld = Time.WasHeldWithin;
        Logs = new CentralLog(folder, Supervisor, Nodes, log);
        FeedFiles.Delete(folder.Feeds); // of a lab that was killed
        if (options.Programs is { } programs)
        {
            programs.Join(folder, Supervisor, options.Postgres);
            Supervisor.Hears = programs.Hear;

            // Akka.Hosting ends a node that has left or was downed with -1, of which Unix keeps the lowest byte.
            Supervisor.OrderlyExits = [0, OperatingSystem.IsWindows() ? -1 : 255];
            Supervisor.Ended += (node, _) => FaultStriker.Disarm(Faults, new NodeId(node), CancellationToken.None);
        }

        if (options.Piped is { } piped)
        {
            Supervisor.Elsewhere = (node, _, ended) => piped.Start(node, ended);
        }
    }

    public UpOptions Options { get; }

    public DataFolder Folder { get; }

    public ILogger Log { get; }

    /// <summary>The nodes' settings.</summary>
    public NodeLimits Limits { get; }

    /// <summary>Whether Akka's split-brain resolver ends nodes.</summary>
    public bool HasResolver { get; }

    /// <summary>What nodes read at their start.</summary>
    public NodePreparation Setup { get; }

    public NodeClient Nodes { get; }

    public Supervisor Supervisor { get; }

    public FaultPlans Faults { get; }

    /// <summary>What the nodes run.</summary>
    public ScenarioBoard Board { get; }

    /// <summary>Does what fault plans say.</summary>
    public FaultStriker Striker { get; }

    public FaultPlayer Player { get; }

    public NodeSurvey Survey { get; }

    public DiskWatch Disks { get; }

    public LabMachines Machines { get; }

    public CentralLog Logs { get; }

    public LabTime Time { get; }

    /// <summary>Opens <c>lab.log</c>.</summary>
    public static Serilog.Core.Logger LogIn(DataFolder folder) =>
        new LoggerConfiguration().WriteTo.File(folder.Log, outputTemplate: LogTemplate).CreateLogger();

    /// <summary>
    /// Runs until it is stopped: brings the plans to nodes that lack them, and keeps the running nodes in one Akka cluster.
    /// </summary>
    public Task KeepUp(CancellationToken stopped)
    {
        List<Task> duties = [Faults.Reconcile(stopped), Board.Reconcile(stopped)];
        if (Options is { Piped: null, Programs: null or { KeepsSeeds: false } })
        {
            duties.Add(KeepOneCluster(stopped));
        }

        return Task.WhenAll(duties);
    }

    /// <summary>Runs until it is stopped: see <see cref="ClusterKeeper"/>.</summary>
    public Task KeepOneCluster(CancellationToken stopped)
    {
        var mayEnd = HasResolver && Options.Shape.Store != "memory";
        return new ClusterKeeper(Supervisor, Survey, Nodes, Setup, Faults, Log) { MayEnd = mayEnd }.Run(stopped);
    }

    /// <summary>Starts the nodes, and waits until their Akka cluster is ready.</summary>
    /// <param name="show">Told the progress.</param>
    /// <param name="how">What this start differs in.</param>
    /// <param name="stopped">Ends the wait.</param>
    public Task StartCluster(Action<LaunchProgress> show, StartOptions how, CancellationToken stopped) =>
        new ClusterStart(Options, how, Folder, Setup, Supervisor, Survey, Nodes, Board, Machines, Log).Run(show, stopped);

    /// <summary>Ends the nodes. What they wrote stays, but for their feeds.</summary>
    public async ValueTask DisposeAsync()
    {
        await Player.DisposeAsync().ConfigureAwait(false); // first: it starts nodes
        await Time.DisposeAsync().ConfigureAwait(false);
        await Logs.DisposeAsync().ConfigureAwait(false);
        Faults.Dispose();
        Supervisor.StopLimit = Limits.EndLimit; // when all nodes end, none has to hand anything over
        await Supervisor.DisposeAsync().ConfigureAwait(false);
        await Machines.DisposeAsync().ConfigureAwait(false);
        FeedFiles.Delete(Folder.Feeds);
        Nodes.Dispose();
        Options.Programs?.Dispose();
        await (Options.Piped?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
    }

    private Task<long> ApplyToProgram(string node, FaultPlan plan, CancellationToken stopped) =>
        Nodes.Put(node, "faults", Options.Programs!.FaultsFor(node, plan), stopped);

    private static (Config Config, NodeLimits Limits) HoconOf(UpOptions options)
    {
        try
        {
            var config = LabHocon.Load(options.Settings, options.Hocon);
            return (config, NodeLimits.From(config));
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }
    }
}
