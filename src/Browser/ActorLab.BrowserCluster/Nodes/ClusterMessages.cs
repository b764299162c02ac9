using System.Reflection;
using ActorLab.Agent;
using ActorLab.Inspection;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>Records the messages of one <see cref="LiveCluster"/>.</summary>
public sealed class ClusterMessages : IRecordedHost
{
    private readonly LiveCluster _cluster;
    private readonly EventLoop _loop;
    private readonly RecordedAsks _asks;
    private readonly Func<Assembly, bool>? _isOfProgram;

    /// <param name="cluster">None of its nodes has started.</param>
    /// <param name="isOfProgram">Null to record nothing, which only a measurement asks for.</param>
    public ClusterMessages(LiveCluster cluster, Func<Assembly, bool>? isOfProgram)
    {
        _cluster = cluster;
        _loop = cluster.Loop;
        _asks = new RecordedAsks(cluster.Judges.Requests);
        Thread = _loop.Recorded;
        _isOfProgram = isOfProgram;
        Recorder = new MessageRecorder(this, Thread);
        Faults = new MessageFaults(cluster, this);
        Recorder.Intercept = Faults.Intercept;
        Recorder.Written = Notice;
        MessageHooks.Recorder = isOfProgram is null ? null : Recorder;
        MessageHooks.Faults = Faults;
        ThrowSites.IsOfProgram = isOfProgram;
        CodeGuard.Handling = Recorder.Runs;
    }

    /// <summary>Gets the steps of each moment.</summary>
    public event Action<MessageStep[]>? WasCut;

    public MessageRecorder Recorder { get; }

    public MessageFaults Faults { get; }

    /// <summary>At the last moment.</summary>
    public ActorsState State { get; private set; } = ActorsState.Empty;

    public string? Node => (_loop.Process as NodeProcess)?.Name;

    public RecordedThread Thread { get; }

    public long Now => _loop.Micros;

    private int Halts { get; set; }

    public void Watch(NodeProcess process)
    {
        process.Links.Sending = (_, packet) => Recorder.Sends(packet);
        process.Links.Received = (_, packet) => Recorder.Receives(packet);
        process.Links.Struck = Recorder.Disturbs;
        process.Journal.FaultOfWrite = Faults.OfWrite;
    }

    /// <summary>Runs the nodes until a deadline, or to the end of one of their <see cref="BusySpans"/>.</summary>
    /// <param name="count">They halt earlier, at so many steps of <see cref="StepKinds.IsHalt"/>; null for no such limit.</param>
    /// <param name="deadline">The time of the next regular moment.</param>
    /// <returns>Whether they have halted at that step.</returns>
    public bool RunUntilHalt(int? count, TimeSpan deadline)
    {
        Halts = 0;
        Recorder.Written = count is null && !Faults.NeedsSteps ? null : Notice; // Only a command makes the faults need steps.
        var spans = _loop.Busy.Count;
        _loop.RunUntil(deadline, () => Halts >= count || _loop.Busy.Count > spans);
        Recorder.Written = Notice;
        return Halts >= count;
    }

    /// <summary>Hands over what was recorded since the last moment.</summary>
    public MessageStretch Cut()
    {
        var steps = Recorder.Cut();
        State = State.After(steps, Now);
        WasCut?.Invoke(steps);
        if (_cluster.Log is not null)
        {
            _asks.Read(steps, Now); // The built-in application's only requests are those of its clients.
        }

        return new MessageStretch(steps, State, _cluster.Log?.TakeNew() ?? []);
    }

    public string NodeOf(ActorSystem system) => ((system.Scheduler as LoopScheduler)?.Process as NodeProcess)?.Name ?? Node ?? "";

    public string NodeOf(Akka.Actor.Address address) => _cluster.Network.NameOf(address);

    public bool IsOfProgram(Assembly assembly) => _isOfProgram!(assembly);

    public ThrowSite? SiteOf(Exception thrown, bool isBeingThrown) => ThrowSites.Of(thrown);

    public string? WhyUnreachable(string from, string to)
    {
        if (_cluster.Nodes.FirstOrDefault(node => node.Name == to) is not { } peer)
        {
            return $"no node has the address of {to}";
        }

        if (peer.Process.IsDead)
        {
            return $"{to} is down";
        }

        var isCut = _cluster.InForce.Cuts.Any(
            cut => (cut.From.Name == from && cut.To.Name == to) || (cut.From.Name == to && cut.To.Name == from));
        return isCut ? $"the link between {from} and {to} is cut" : null;
    }

    private void Notice(MessageStep step)
    {
        if (Faults.NeedsSteps)
        {
            Faults.Notice(step);
        }

        if (StepKinds.IsHalt(step))
        {
            Halts++;
        }
    }
}
