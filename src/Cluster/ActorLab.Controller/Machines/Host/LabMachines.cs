using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>The other machines, as the rest of the lab uses them. A lab without <c>--listen</c> has none.</summary>
public sealed class LabMachines(
    DataFolder folder, UpOptions options, NodePreparation setup, Supervisor supervisor, ScenarioBoard board, FaultPlans faults,
    string token)
    : IAsyncDisposable
{
    private readonly Lock _lock = new();
    private long _horizon;

    /// <summary>Null unless the lab listens.</summary>
    public MachineDoor? Door { get; set; }

    public IReadOnlyList<JoinedMachine> All => Door?.Machines ?? [];

    /// <summary>The time before which the turns of all nodes are on this machine. It never goes back.</summary>
    public long Horizon
    {
        get
        {
            lock (_lock)
            {
                return _horizon = Math.Max(_horizon, All.Min(machine => machine.Horizon) ?? TraceRing.Now);
            }
        }
    }

    /// <summary>Why the horizon stands still, as a sentence; null while it moves.</summary>
    public string? Holdup => All.FirstOrDefault(machine => machine is { IsPresent: false, Horizon: not null }) is { } lost
        ? $"The checker is waiting for the turns of {lost.Name}, which is unreachable."
        : null;

    /// <exception cref="CommandFailed">The lab does not listen.</exception>
    public MachineDoor RequireDoor() => Door ?? throw new CommandFailed("This lab is on one machine: start it with lab up --listen ADDRESS to let others join.");

    /// <summary>Null for a node on the console's machine.</summary>
    public JoinedMachine? Of(string node) => All.FirstOrDefault(machine => machine.Name == NodePlacement.MachineOf(folder, node));

    /// <summary>Brings the <see cref="Horizon"/> up to now, as far as machines answer.</summary>
    public Task FetchTurns() => Task.WhenAll(All.Where(machine => machine.Horizon is not null).Select(machine => machine.Sync(SharedFiles.IsFeed)));

    /// <inheritdoc cref="RemoteStart"/>
    public Task<INodeProcess>? Start(string node, IReadOnlyList<NodeInfo> nodes, Action<int, long> ended)
    {
        if (options.Machines is not null && !setup.Ports.ContainsKey(node))
        {
            throw new CommandFailed("The lab is still waiting for its machines: node list shows who has joined.");
        }

        return Of(node)?.Start(setup.Ports[node], OrderFor(setup.Configure(node, nodes, board.Current, faults.Current)), ended);
    }

    /// <summary>Fetches the ends of recordings and logs before the machines are let go.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Door is not null)
        {
            await Task.WhenAll(All.Select(machine => machine.Sync(_ => true))).ConfigureAwait(false);
            await Door.DisposeAsync().ConfigureAwait(false);
        }
    }

    private StartOrder OrderFor(NodeConfig config)
    {
        try
        {
            return new StartOrder(
                JsonSerializer.SerializeToElement(config, NodeJson.Options), token, File.ReadAllBytes(folder.Certificate),
                NodeSettings.Pack(config.Hocon), NodeSettings.Variables(options.Postgres), supervisor.StopLimit);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException)
        {
            throw new CommandFailed($"{config.Name} was not started, because a file that it needs cannot be read: {e.Message}");
        }
    }
}
