using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>What the console knows of one machine's processes and files. One thread at a time changes it.</summary>
public sealed class RemoteNodes(FileMirror mirror, Action<string> warn)
{
    private const int Killed = 128 + 9;

    private readonly List<string> _wentDown = [];
    private volatile RemoteProcess[] _alive = [];
    private long _copiedUntil = Stopwatch.GetTimestamp();
    private long _lastEntry;
    private string? _warned;

    /// <summary>The time before which all turns of these nodes are here; null if no node runs.</summary>
    public long? Horizon => _alive.Length == 0 ? null : TraceRing.TimeOf(Volatile.Read(ref _copiedUntil));

    public Dictionary<string, long> Copied() => mirror.Copied();

    public void Add(RemoteProcess process) => _alive = [.. _alive, process];

    /// <summary>Processes that the console does not know of, because the answer to their start was lost.</summary>
    public IEnumerable<ProcessReport> Strays(PulseReply reply) =>
        reply.Processes.Where(report => report.ExitCode is null && !_alive.Any(process => process.Is(report)));

    /// <summary>Nodes that should run but ended with their machine, each reported once.</summary>
    public string[] TakeWentDown()
    {
        string[] nodes = [.. _wentDown];
        _wentDown.Clear();
        return nodes;
    }

    /// <param name="reply">To a pulse.</param>
    /// <param name="sent">The timestamp at which the pulse left.</param>
    /// <param name="clock">Of the machine.</param>
    /// <returns>The files of which there is more to fetch.</returns>
    public IReadOnlyList<string> Take(PulseReply reply, long sent, ClockComparison clock)
    {
        var now = Stopwatch.GetTimestamp();
        var isCopied = Try(() => mirror.Add(reply.Files, theirs =>
        {
            var ours = Math.Clamp(clock.ToOurs(theirs), _copiedUntil, now);
            _lastEntry = Math.Max(_lastEntry, ours);
            return ours;
        }));
        List<string> behind = isCopied && reply.Files.Any(mirror.Takes) ? [.. reply.Files.Where(file => file.HasMore).Select(file => file.Name)] : [];

        // The judge must get a process's last turns before it learns of its end.
        if (!behind.Any(SharedFiles.IsFeed))
        {
            Array.ForEach(_alive, process => Update(process, reply.Processes.FirstOrDefault(process.Is)));
            _alive = [.. _alive.Where(process => process.Alive)];
            Volatile.Write(ref _copiedUntil, isCopied ? sent : _copiedUntil);
        }

        return behind;
    }

    public void OpenTunnels(HttpClient agent) => Array.ForEach(_alive, process => Try(() => process.OpenTunnels(agent)));

    public void CloseTunnels() => Array.ForEach(_alive, process => process.CloseTunnels());

    private void Update(RemoteProcess process, ProcessReport? report)
    {
        var lastSignOfLife = TraceRing.TimeOf(Math.Max(_lastEntry, _copiedUntil)) + 1;
        if (report is null)
        {
            _wentDown.AddRange(process.EndExpected ? [] : [process.Node]);
            process.EndExpected = true;
            process.HasEnded(Killed, lastSignOfLife);
            return;
        }

        process.Update(report);
        if (report.ExitCode is { } code)
        {
            process.HasEnded(code, lastSignOfLife);
        }
    }

    /// <summary>A full disk or a taken port here is not the other machine's failure: warn once, and try again at the next pulse.</summary>
    private bool Try(Action action)
    {
        try
        {
            action();
            return true;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or BadInput)
        {
            if (e.Message != _warned)
            {
                warn(_warned = e.Message);
            }

            return false;
        }
    }
}
