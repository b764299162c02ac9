using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>A node's process on another machine, as that machine last reported it.</summary>
public sealed class RemoteProcess(JoinedMachine machine, NodePorts ports, ProcessReport started, Action<int, long> ended) : INodeProcess
{
    private readonly TaskCompletionSource<int> _exit = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly List<NodeTunnel> _tunnels = [];
    private ProcessReport? _latest;

    public string Node => ports.Name;

    public int Pid => started.Pid;

    public DateTimeOffset Started { get; } = DateTimeOffset.Now;

    public bool Paused => _latest?.Paused ?? false;

    public bool EndExpected { get; set; }

    public Task<int> Exited => _exit.Task;

    public bool Alive => !Exited.IsCompleted;

    public bool Reachable => machine.IsPresent;

    public IReadOnlyList<string> LastLines => _latest?.LastLines ?? [];

    public Task Kill() => End(ProcessVerb.Kill, TimeSpan.Zero);

    public Task<bool> Stop(TimeSpan limit) => End(ProcessVerb.Stop, limit);

    public Task Pause() => machine.Order(new ProcessOrder(Node, ProcessVerb.Pause), TimeSpan.Zero);

    public Task Resume() => machine.Order(new ProcessOrder(Node, ProcessVerb.Resume), TimeSpan.Zero);

    public bool Is(ProcessReport report) => (report.Node, report.Boot, report.Start) == (Node, started.Boot, started.Start);

    public void Update(ProcessReport report) => _latest = report;

    public void HasEnded(int code, long at)
    {
        CloseTunnels();
        ended(code, at);
        _exit.SetResult(code);
    }

    /// <summary>Tunnels are open only while they lead somewhere, so a refused connection still means that a request was never sent.</summary>
    /// <exception cref="BadInput">Another program has taken a port.</exception>
    public void OpenTunnels(HttpClient agent)
    {
        (int Port, string Path)[] wanted = [(ports.ControlPort, "control"), (ports.ClientPort, "clients")];
        foreach (var (port, path) in wanted.Where(one => one.Port > 0 && _latest is { Listens: true }).Skip(_tunnels.Count))
        {
            _tunnels.Add(new NodeTunnel(port, agent, $"nodes/{Node}/{path}"));
        }
    }

    public void CloseTunnels()
    {
        _tunnels.ForEach(tunnel => tunnel.Dispose());
        _tunnels.Clear();
    }

    private async Task<bool> End(ProcessVerb verb, TimeSpan limit)
    {
        EndExpected = true;
        try
        {
            return await machine.Order(new ProcessOrder(Node, verb), limit).ConfigureAwait(false);
        }
        catch (CommandFailed) when (Alive)
        {
            EndExpected = false;
            throw;
        }
    }
}
