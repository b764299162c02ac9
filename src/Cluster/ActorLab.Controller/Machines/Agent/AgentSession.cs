using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>The node processes that an agent runs for one <c>lab up</c>.</summary>
internal sealed class AgentSession : IAsyncDisposable
{
    private readonly Guid _boot = Guid.NewGuid();
    private readonly ConcurrentDictionary<string, StartOrder> _orders = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, NodeConfig> _configs = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _listeningStart = new(StringComparer.Ordinal);
    private readonly Supervisor _supervisor;
    private readonly string _disks;
    private readonly string _scratch;
    private readonly Action<string> _say;

    public AgentSession(AgentFolder folder, Pulse first, Action<string> say)
    {
        (Id, _disks, _scratch, _say) = (first.Session, folder.DisksOf(first.Lab), folder.BeginSession(first.Session), say);
        var output = Directory.CreateDirectory(Path.Combine(_disks, LabFiles.Output)).FullName;
        _supervisor = new Supervisor(
            NodeId.Range(MachineNetwork.MaxNodes).Select(id => id.Name), (node, _) => Prepare(node), node => Path.Combine(output, $"{node}.log"), TimeSpan.Zero);
        _supervisor.Ended += (node, how) =>
        {
            NodeRecording.NoteEnd(Path.Combine(_disks, node), how);
            say($"{node} is down ({how}).");
        };
        foreach (var node in _supervisor.Names)
        {
            NodeRecording.NoteEnd(Path.Combine(_disks, node), "lost with its machine");
        }
    }

    public Guid Id { get; }

    private string Feeds => Path.Combine(_scratch, LabFiles.Feeds);

    /// <summary>Processes are read before files, so the report of an end comes with the last bytes that the process wrote.</summary>
    public async Task<PulseReply> Answer(Pulse pulse)
    {
        var clock = ClockSample.Now();
        var processes = new List<ProcessReport>();
        foreach (var node in _supervisor.Nodes.Where(node => node.Starts > 0))
        {
            processes.Add(ReportOf(node) with { Listens = await Listens(node).ConfigureAwait(false) });
        }

        return new PulseReply(clock, processes, SharedFiles.Read(_disks, Feeds, pulse.Copied));
    }

    public async Task<ProcessReport> Start(string node, StartOrder order)
    {
        _orders[_supervisor[node].Name] = order;
        _supervisor.StopLimit = order.StopLimit;

        // A process may be left from a start whose answer never reached the console.
        await _supervisor.Restart(node).ConfigureAwait(false);
        var report = ReportOf(_supervisor[node]);
        _say($"{node} runs here as process {report.Pid}.");
        return report;
    }

    /// <returns>False if a process that was asked to stop had to be killed.</returns>
    public async Task<bool> Obey(ProcessOrder order)
    {
        if (order.Verb == ProcessVerb.Stop)
        {
            return await _supervisor.Stop(order.Node).ConfigureAwait(false);
        }

        await (order.Verb switch
        {
            ProcessVerb.Kill => _supervisor.Kill(order.Node),
            ProcessVerb.Pause => _supervisor.Pause(order.Node),
            _ => _supervisor.Resume(order.Node),
        }).ConfigureAwait(false);
        return true;
    }

    /// <summary>A loopback port of a live node, the only kind that a tunnel may lead to; 0 if there is none.</summary>
    public int PortOf(string node, bool forClients) =>
        _configs.TryGetValue(node, out var config) && _supervisor[node].Pid is not null ? (forClients ? config.ClientPort : config.ControlPort) : 0;

    public ValueTask DisposeAsync() => _supervisor.DisposeAsync();

    private async Task<bool> Listens(NodeInfo node)
    {
        if (node.Pid is not null && _listeningStart.GetValueOrDefault(node.Name) != node.Starts
            && await Ports.IsOpen(_configs[node.Name].ControlPort).ConfigureAwait(false))
        {
            _listeningStart[node.Name] = node.Starts;
        }

        return _listeningStart.GetValueOrDefault(node.Name) == node.Starts;
    }

    private ProcessReport ReportOf(NodeInfo node) => new(
        node.Name, _boot, node.Starts, node.Pid ?? 0, node.Life == NodeLife.Paused, node.ExitCode,
        node.Life == NodeLife.Failed ? [.. _supervisor.LastLines(node.Name).Select(line => SafeText.Shorten(line, 2_000))] : []);

    private ProcessStartInfo Prepare(string node)
    {
        var order = _orders[node];
        var path = Path.Combine(_disks, node, "node.json");
        try
        {
            var config = _configs[node] = Localized(node, order);
            PrivateFile.Write(config.TokenFile, Encoding.ASCII.GetBytes(order.Token));
            PrivateFile.Write(config.Certificate!, order.Certificate);
            config.Write(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{node} was not started: its machine cannot write its files ({e.Message}). {DataFolder.Remedy}");
        }

        var start = NodeRuntime.StartInfo(path);
        start.Environment.Keys.Where(NodeSettings.IsSetting).ToList().ForEach(name => start.Environment.Remove(name));
        foreach (var (name, value) in order.Variables.Where(variable => NodeSettings.IsSetting(variable.Key)))
        {
            start.Environment[name] = value;
        }

        return start;
    }

    private NodeConfig Localized(string node, StartOrder order)
    {
        var config = order.Config.Deserialize<NodeConfig>(NodeJson.Options) ?? throw new BadInput($"{node} has no configuration.");
        var free = Ports.Free(2);
        return config with
        {
            Name = node,
            Address = "127.0.0.1",
            ControlPort = free[0],
            ClientPort = config.ClientPort > 0 ? free[1] : 0,
            DataDir = Directory.CreateDirectory(Path.Combine(_disks, node)).FullName,
            FeedDir = Feeds,
            TokenFile = Path.Combine(_scratch, "token"),
            Certificate = Path.Combine(_scratch, LabCertificate.FileName),
            Hocon = NodeSettings.Unpack(order.HoconFiles, _scratch),
            ParentPid = Environment.ProcessId,
        };
    }
}
