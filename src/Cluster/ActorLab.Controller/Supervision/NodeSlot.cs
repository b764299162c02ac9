using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>One node's place in the supervisor: its present or last process, and how often it was started.</summary>
internal sealed class NodeSlot(string name)
{
    /// <summary>A coordinated shutdown that ends the process exits with -1, which Unix reports as 255.</summary>
    private static readonly int[] AkkasExitCodes = [-1, 255];

    private readonly Queue<DateTimeOffset> _restarts = new();
    private int _starts;

    public string Name => name;

    public SemaphoreSlim Gate { get; } = new(1);

    public INodeProcess? Process { get; private set; }

    public NodeInfo Info => Process switch
    {
        null => new NodeInfo(name, NodeLife.Stopped, null, null, 0, null),
        { Alive: true, Reachable: false } => new NodeInfo(name, NodeLife.Unreachable, null, null, _starts, null),
        { Alive: true } p when Starvation is not null =>
            new NodeInfo(name, NodeLife.Running, p.Pid, p.Started, _starts, null) { IsStarved = true },
        { Alive: true } p => new NodeInfo(name, p.Paused ? NodeLife.Paused : NodeLife.Running, p.Pid, p.Started, _starts, null),
        { } p => Ended(p),
    };

    /// <summary>Set by the lab before it ends the present process on its own account.</summary>
    public NodeEnding? EndsBecause { get; set; }

    /// <summary>The last process that was asked to go from the cluster.</summary>
    public INodeProcess? Departed { get; set; }

    /// <summary>The number of the last process that must not be started again by itself.</summary>
    public int? RetiredStart { get; set; }

    /// <summary>Null unless the present process is starved.</summary>
    public Starvation? Starvation { get; set; }

    public void Started(INodeProcess process)
    {
        EndsBecause = null;
        Starvation = null;
        Process = process;
        _starts++;
    }

    public bool MayRestart(DateTimeOffset now)
    {
        while (_restarts.TryPeek(out var first) && now - first > Supervisor.RestartWindow)
        {
            _restarts.Dequeue();
        }

        _restarts.Enqueue(now);
        return _restarts.Count <= Supervisor.MaxRestarts;
    }

    private NodeInfo Ended(INodeProcess process)
    {
        var because = EndsBecause ?? (process.EndExpected ? null : NodeProcess.DowningIn(process.LastLines));
        var hasLeft = process == Departed && AkkasExitCodes.Contains(process.Exited.Result);
        var how = because?.Summary ?? (hasLeft ? "left the cluster" : NodeProcess.EndOf(process.Exited.Result));
        return new NodeInfo(name, process.EndExpected && because is null ? NodeLife.Stopped : NodeLife.Failed, null, null, _starts, how)
        {
            Refused = process.Exited.Result == NodeProgram.Refused,
            ExitCode = process.Exited.Result,
            EndedBecause = because,
        };
    }
}
