using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Akka.Configuration;
using Serilog;

namespace ActorLab.Lab;

/// <summary>A running lab, as palettes and the launcher see it. Its end is the end of its nodes.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed class LabContext : IAsyncDisposable
{
    private LabContext()
    {
    }

    public required DataFolder Folder { get; init; }

    /// <summary>What nodes read at their start.</summary>
    public required NodePreparation Setup { get; init; }

    public required UpOptions Options { get; init; }

    /// <summary>What the nodes run.</summary>
    public required ScenarioBoard Board { get; init; }

    public required Supervisor Supervisor { get; init; }

    public required NodeClient Nodes { get; init; }

    public required FaultPlans Faults { get; init; }

    /// <summary>Does what fault plans say.</summary>
    public required FaultStriker Striker { get; init; }

    public required FaultPlayer Player { get; init; }

    public required ILogger Log { get; init; }

    /// <summary>What the live page needs.</summary>
    internal LiveLab Live { get; private set; } = null!;

    internal FrontDoor Front { get; private set; } = null!;

    internal CentralLog Logs { get; private set; } = null!;

    /// <summary>The nodes' settings.</summary>
    internal NodeLimits Limits { get; private init; } = null!;

    /// <summary>Whether Akka's split-brain resolver ends nodes.</summary>
    internal bool HasResolver { get; private init; }

    internal LabMachines Machines { get; private set; } = null!;

    /// <summary>Where operations go.</summary>
    internal KnownLeaders KnownLeaders { get; } = new();

    /// <summary>Puts the parts together; nothing runs yet.</summary>
    /// <param name="options">What was asked for.</param>
    /// <param name="folder">The lab's, locked.</param>
    /// <param name="token">The lab's token, and the file that nodes read it from.</param>
    /// <param name="log">The lab's.</param>
    /// <exception cref="BadInput">A scenario cannot be built for these nodes, or its disks are of another shape.</exception>
    public static LabContext Assemble(UpOptions options, DataFolder folder, (string File, string Text) token, ILogger log)
    {
        FaultPlans faults = null!;
        ScenarioBoard board = null!;
        options = ShardedLab.Enable(options);
        var hocon = HoconOf(options);
        var setup = new NodePreparation(folder, options, token.File);
        var nodes = new NodeClient(node => setup.Ports[node].ControlPort, token.Text);
        var supervisor = new Supervisor(
            NodeId.Range(options.Shape.Nodes).Select(id => id.Name),
            (node, all) => setup.Prepare(node, all, board.Current, faults.Current),
            folder.NodeOutput,
            hocon.Limits.EndLimit);
        supervisor.NotesEndsIn(folder);
        faults = new FaultPlans(
            supervisor, nodes.Apply, edit => log.Information("Faults: {What}; cut: {Cuts}; {Rules} rules for links", edit.What, edit.Plan.Cuts.ToString(), edit.Plan.Links.Count));
        var striker = new FaultStriker(supervisor, faults);
        board = new ScenarioBoard(folder, supervisor, hocon.Config, nodes.Run) { Postgres = options.Postgres };
        foreach (var name in options.Run)
        {
            var before = folder.Run.Disks.FirstOrDefault(disk => disk.Name == name);
            board.Start(name, before?.Parameters ?? new Dictionary<string, int>(), fresh: false);
        }

        var lab = new LabContext
        {
            Folder = folder,
            Setup = setup,
            Options = options,
            Board = board,
            Supervisor = supervisor,
            Nodes = nodes,
            Faults = faults,
            Striker = striker,
            Player = new FaultPlayer(striker, log),
            Log = log,
            Limits = hocon.Limits,
            HasResolver = ShardingSetup.HasResolver(hocon.Config),
        };
        lab.Machines = new LabMachines(lab, token.Text);
        supervisor.Elsewhere = lab.Machines.Start;
        nodes.ClockOffset = node => lab.Machines.Of(node)?.Clock?.Offset ?? TimeSpan.Zero;
        lab.Live = new LiveLab(lab);
        lab.Front = new FrontDoor(lab);
        lab.Logs = new CentralLog(lab);
        return lab;
    }

    public async ValueTask DisposeAsync()
    {
        await Player.DisposeAsync().ConfigureAwait(false); // first: it starts nodes
        await Live.DisposeAsync().ConfigureAwait(false);
        await Logs.DisposeAsync().ConfigureAwait(false);
        Faults.Dispose();
        await Supervisor.DisposeAsync().ConfigureAwait(false);
        await Machines.DisposeAsync().ConfigureAwait(false);
        FeedFiles.Delete(Folder.Feeds);
        RecordingStories.Keep(Folder.Root, Log);
        Nodes.Dispose();
    }

    /// <summary>All nodes, running or not.</summary>
    public Set<NodeId> Ids => Supervisor.Names.Select(name => new NodeId(name)).ToSet();

    /// <summary>The nodes that run and are not paused.</summary>
    public IReadOnlyList<string> Running => [.. Supervisor.Nodes.Where(node => node.Life == NodeLife.Running).Select(node => node.Name)];

    /// <summary>Asks all running nodes at one time; null for a node that is not running or does not answer.</summary>
    /// <returns>In the order of the nodes.</returns>
    public async Task<IReadOnlyList<(NodeInfo Node, T? Answer)>> AskAll<T>(
        Func<string, CancellationToken, Task<T>> ask, CancellationToken stopped)
        where T : class =>
        await Task.WhenAll(Supervisor.Nodes.Select(async node => (node, await AskOne(node, ask, stopped).ConfigureAwait(false))))
            .ConfigureAwait(false);

    public Task<IReadOnlyList<(NodeInfo Node, NodeStatus? Answer)>> Statuses(CancellationToken stopped) =>
        AskAll(Nodes.Status, stopped);

    /// <summary>What the scenario's inspector says of a role, on each node.</summary>
    public Task<IReadOnlyList<(NodeInfo Node, RoleState? Answer)>> States(string scenario, string role, CancellationToken stopped) =>
        AskAll((node, token) => Nodes.State(node, scenario, role, token), stopped);

    /// <summary>What is known of each node and some roles on it, for people.</summary>
    public async Task<Seq<RoleReport>> Reports(string scenario, Seq<string> roles, CancellationToken stopped)
    {
        var asked = Statuses(stopped); // all at one time
        var states = await Task.WhenAll(roles.Select(role => States(scenario, role, stopped))).ConfigureAwait(false);
        var statuses = await asked.ConfigureAwait(false);
        return [.. statuses.Select((status, i) =>
        {
            var facts = roles.Select((role, j) => (role, Facts: FactsOf(states[j][i].Answer))).Where(one => one.Facts is not null)
                .ToMap(one => one.role, one => one.Facts!);
            return new RoleReport(
                status.Node.Name,
                LabPalettes.LifeOf(status.Node),
                status.Node.Life == NodeLife.Running,
                facts.FindOr(roles[0], null!),
                status.Answer is { } node ? HaltOf(node, scenario) : null)
            {
                Roles = facts,
            };
        })];
    }

    private static JsonObject? FactsOf(RoleState? state) =>
        state is null ? null : JsonSerializer.SerializeToNode(state.Facts, NodeJson.Options) as JsonObject;

    /// <summary>The reason of the first of a scenario's roles that halted, such as a disk that is full; null where none did.</summary>
    internal static string? HaltOf(NodeStatus status, string scenario) =>
        status.Roles.FirstOrDefault(role => role.Halted && role.Scenario == scenario) is { } halted
            ? halted.HaltReason ?? $"{halted.Address} is halted."
            : null;

    /// <summary>The lab as commands left it.</summary>
    internal LabMark Mark => new(
        Faults.Current.Version, Board.Current.Version, [.. Supervisor.Nodes.Select(node => (node.Starts, node.Life))]);

    /// <summary>The node that leads the algorithm, as far as the running nodes know; null while there is none.</summary>
    public async Task<LeaderInTerm?> Leader(string scenario, CancellationToken stopped)
    {
        if (AlgorithmIndex.FindForm(scenario)?.Leading is not { } leading)
        {
            return null;
        }

        var (mark, faults) = (Mark, Faults.Current);
        var leader = (from state in await States(scenario, leading.Role, stopped).ConfigureAwait(false)
                      where $"{state.Answer?.Facts.GetValueOrDefault(leading.Fact)}" == leading.Is
                      select new LeaderInTerm(state.Node.Name, long.Parse($"{state.Answer!.Facts[leading.Term]}", CultureInfo.InvariantCulture)))
            .MaxBy(leader => leader.Term);
        if (leader is not null && faults is { Cuts.IsEmpty: true, Messages.IsEmpty: true, Links.IsEmpty: true })
        {
            KnownLeaders.Learn(scenario, leader.Node, mark); // one that is cut off takes itself for the leader for a while
        }

        return leader;
    }

    /// <summary>Who leads which of the scenarios that run and have leaders.</summary>
    public async Task<IReadOnlyList<(string Scenario, LeaderInTerm? Leader)>> Leaders(CancellationToken stopped) =>
        await Task.WhenAll(Board.Current.Scenarios.Where(plan => AlgorithmIndex.FindForm(plan.Name)?.Leading is not null)
            .Select(async plan => (plan.Name, await Leader(plan.Name, stopped).ConfigureAwait(false)))).ConfigureAwait(false);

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

    private static async Task<T?> AskOne<T>(NodeInfo node, Func<string, CancellationToken, Task<T>> ask, CancellationToken stopped)
        where T : class
    {
        if (node.Life != NodeLife.Running)
        {
            return null;
        }

        try
        {
            return await ask(node.Name, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent)
        {
            return null;
        }
    }
}
