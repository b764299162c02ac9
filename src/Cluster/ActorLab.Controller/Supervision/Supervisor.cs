using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// Starts and ends the processes of the nodes. Commands on one node run one after the other. A node stopped by a command
/// stays down; one that ended by itself is reported, and started again only when that was asked for.
/// </summary>
public sealed partial class Supervisor : IAsyncDisposable
{
    /// <summary>Of what a node printed: so much twice, in the present file and the one before.</summary>
    private const long MaxOutputBytes = 4 * 1024 * 1024;

    /// <summary>One start at a time: what a node is told depends on who runs already.</summary>
    private readonly SemaphoreSlim _launching = new(1);
    private readonly ConcurrentDictionary<string, NodeSlot> _slots;
    private readonly Func<string, IReadOnlyList<NodeInfo>, ProcessStartInfo> _prepare;
    private readonly Func<string, string> _outputFile;
    private readonly CancellationTokenSource _ending = new();

    /// <param name="nodes">Their names, in the order in which they are listed.</param>
    /// <param name="prepare">Called before each start of a node, with all nodes as they are: writes what it reads, and says what to run.</param>
    /// <param name="outputFile">The file that gets what a node prints.</param>
    /// <param name="stopLimit">How long a process that was asked to end may take: longer than it gives its own parts.</param>
    public Supervisor(
        IEnumerable<string> nodes, Func<string, IReadOnlyList<NodeInfo>, ProcessStartInfo> prepare, Func<string, string> outputFile,
        TimeSpan stopLimit)
    {
        StopLimit = stopLimit;
        Names = [.. nodes];
        _slots = new(Names.ToDictionary(name => name, name => new NodeSlot(name)), StringComparer.Ordinal);
        _prepare = prepare;
        _outputFile = outputFile;
    }

    /// <summary>Told of each end that nobody had asked for; called on a pool thread.</summary>
    public event Action<UnexpectedEnd>? EndedUnexpectedly;

    /// <summary>Told when a node was started again because <see cref="RestartFailed"/> is set, or was given up.</summary>
    public event Action<string, string>? Restarted;

    /// <summary>Told of each end of a process, before its node can be started again; how, as a phrase.</summary>
    public event Action<string, string>? Ended;

    /// <summary>Told of each node that <see cref="Add"/> adds.</summary>
    internal event Action<string>? Added;

    /// <summary>What happened to the processes, of which their own traces know nothing.</summary>
    public NodeLives Lives { get; } = new();

    /// <summary>The lab's faults so far. The supervisor adds those of processes, whoever has caused them.</summary>
    public FaultRecord Record { get; } = new();

    /// <summary>The exit codes of a node that has shut down. Any other exit is recorded as a crash.</summary>
    internal int[] OrderlyExits { get; set; } = [];

    /// <summary>Whether a node that ended by itself is started again.</summary>
    public bool RestartFailed { get; set; }

    public IReadOnlyList<string> Names { get; private set; }

    /// <summary>A process that was asked to end is killed after this time.</summary>
    public TimeSpan StopLimit { get; set; }

    /// <summary>For users' programs: gets a node and a line that it printed, and returns the line to keep, or null.</summary>
    internal Func<string, string, string?>? Hears { get; set; }

    /// <summary>Asked first at each start.</summary>
    public RemoteStart? Elsewhere { get; set; }

    /// <summary>Recordings of nodes tell how their processes ended, which a killed one cannot write.</summary>
    public void NotesEndsIn(DataFolder folder) => Ended += (node, how) => NodeRecording.NoteEnd(folder.NodeFolder(node), how);

    public IReadOnlyList<NodeInfo> Nodes => [.. Names.Select(name => _slots[name].Info)];

    public NodeInfo this[string node] => SlotOf(node).Info;

    /// <summary>What the node's present or last process printed last, the oldest line first.</summary>
    public IReadOnlyList<string> LastLines(string node) => SlotOf(node).Process?.LastLines ?? [];

    /// <summary>Adds a node without starting it. The caller adds one at a time.</summary>
    public void Add(string node)
    {
        _slots[node] = new NodeSlot(node);
        Names = [.. Names, node];
        Added?.Invoke(node);
    }

    /// <exception cref="CommandFailed">The node runs already, or cannot be started.</exception>
    public Task Start(string node) => Locked(node, async slot =>
    {
        if (slot.Process is { Alive: true })
        {
            var process = Running(slot);
            throw new CommandFailed($"{node} is already running (process {process.Pid}{(process.Paused ? ", paused" : "")}).");
        }

        await Launch(slot).ConfigureAwait(false);
    });

    /// <summary>Asks the node's process to end; after <see cref="StopLimit"/> it is killed.</summary>
    /// <returns>Whether it ended by itself.</returns>
    public async Task<bool> Stop(string node)
    {
        var ended = false;
        await Locked(node, async slot => ended = await Running(slot).Stop(StopLimit).ConfigureAwait(false)).ConfigureAwait(false);
        return ended;
    }

    /// <summary>Ends the process at once, as a power cut would; a frozen one too.</summary>
    public Task Kill(string node) => Locked(node, slot => Running(slot).Kill());

    /// <summary>Asks for what ends the node's process by itself, in its own time: that is no surprise then, and the node stays down.</summary>
    /// <returns>Ends with the process.</returns>
    internal async Task<Task> LetEnd(string node, Func<Task> ask)
    {
        var process = Running(SlotOf(node));
        process.EndExpected = true;
        try
        {
            await ask().ConfigureAwait(false);
        }
        catch
        {
            process.EndExpected = false;
            throw;
        }

        SlotOf(node).Departed = process;
        return process.Exited;
    }

    public Task Pause(string node) => Locked(node, async slot =>
    {
        await EndStarvation(slot).ConfigureAwait(false);
        var process = Running(slot);
        if (process.Paused)
        {
            throw new CommandFailed($"{node} is already paused: node resume {node} resumes it.");
        }

        await process.Pause().ConfigureAwait(false);
        NotePause(node);
    });

    public Task Resume(string node) => Locked(node, async slot =>
    {
        if (await EndStarvation(slot).ConfigureAwait(false))
        {
            return;
        }

        var process = Running(slot);
        if (!process.Paused)
        {
            throw new CommandFailed($"{node} is not paused.");
        }

        await process.Resume().ConfigureAwait(false);
        NoteResume(node);
    });

    /// <summary>Stops the node if it runs, and starts it.</summary>
    public Task Restart(string node) => Locked(node, async slot =>
    {
        if (slot.Process is { Alive: true } process)
        {
            await process.Stop(StopLimit).ConfigureAwait(false);
        }

        await Launch(slot).ConfigureAwait(false);
    });

    /// <summary>Kills every process, at once: the way to give up on a start.</summary>
    public Task KillAll() => Task.WhenAll(Processes().Select(process => IfReachable(process.Kill())));

    /// <summary>Ends every process: asks first, kills after <see cref="StopLimit"/>.</summary>
    public async ValueTask DisposeAsync()
    {
        await _ending.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_slots.Values.Select(StopLast)).ConfigureAwait(false);
    }

    /// <summary>The gate lets a start that is under way come to its end first, so that it leaves nothing behind.</summary>
    private async Task StopLast(NodeSlot slot)
    {
        await slot.Gate.WaitAsync().ConfigureAwait(false);
        if (slot.Process is { Alive: true } process)
        {
            await IfReachable(process.Stop(StopLimit)).ConfigureAwait(false);
        }
    }

    private static async Task IfReachable(Task ending)
    {
        try
        {
            await ending.ConfigureAwait(false);
        }
        catch (CommandFailed)
        {
            // An unreachable machine stops its nodes itself when it finds the lab gone.
        }
    }

    private List<INodeProcess> Processes() => [.. _slots.Values.Select(slot => slot.Process).OfType<INodeProcess>().Where(p => p.Alive)];

    private async Task Launch(NodeSlot slot)
    {
        await _launching.WaitAsync(_ending.Token).ConfigureAwait(false);
        try
        {
            var at = TraceRing.Now;
            var process = await (Elsewhere?.Invoke(slot.Name, Nodes, (code, end) => HasEnded(slot.Name, code, end)) ?? StartHere(slot.Name)).ConfigureAwait(false);
            Lives.Starts(slot.Name, at);
            Record.Add(at, new FaultAction.Restart(new(slot.Name)));
            slot.Started(process);
            _ = Watch(slot, process);
        }
        finally
        {
            _launching.Release();
        }
    }

    private async Task<INodeProcess> StartHere(string node)
    {
        var info = _prepare(node, Nodes);
        var output = OpenOutput(node); // before there is a process, which would be in nobody's care if this failed
        var process = await ChildProcesses.StartAsync(info).ConfigureAwait(false);
        return new NodeProcess(process, output, code => HasEnded(node, code, TraceRing.Now),
            Hears is { } hears ? line => hears(node, line) : null);
    }

    private void HasEnded(string node, int code, long at)
    {
        var how = NodeProcess.EndOf(code);
        Lives.Add(node, code == 0 ? TraceKind.Stop : TraceKind.Crash, code == 0 ? "" : how, at);
        Record.Add(at, OrderlyExits.Contains(code) ? new FaultAction.Stop(new(node)) : new FaultAction.Crash(new(node)));
        Ended?.Invoke(node, how);
    }

    private void NotePause(string node)
    {
        Lives.Add(node, TraceKind.Pause);
        Record.Add(TraceRing.Now, new FaultAction.Pause(new(node)));
    }

    private void NoteResume(string node)
    {
        Lives.Add(node, TraceKind.Resume);
        Record.Add(TraceRing.Now, new FaultAction.Resume(new(node)));
    }

    private StreamWriter OpenOutput(string node)
    {
        try
        {
            return new StreamWriter(new RotatingFile(_outputFile(node), MaxOutputBytes)) { AutoFlush = true };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{node} was not started: its output cannot be saved ({e.Message}). {DataFolder.Remedy}");
        }
    }

    private async Task Locked(string node, Func<NodeSlot, Task> work)
    {
        var slot = SlotOf(node);
        await slot.Gate.WaitAsync(_ending.Token).ConfigureAwait(false);
        try
        {
            await work(slot).ConfigureAwait(false);
        }
        finally
        {
            slot.Gate.Release();
        }
    }

    private NodeSlot SlotOf(string node) => _slots.TryGetValue(node, out var slot)
        ? slot
        : throw new BadInput(Suggest.Unknown("node", node, Names));

    private static INodeProcess Running(NodeSlot slot) => slot.Process switch
    {
        { Alive: true, Reachable: false } => throw new CommandFailed($"{slot.Name} is on a machine that is unreachable: node list shows which."),
        { Alive: true } process => process,
        _ => throw new CommandFailed($"{slot.Name} is down: node start {slot.Name} starts it."),
    };
}
