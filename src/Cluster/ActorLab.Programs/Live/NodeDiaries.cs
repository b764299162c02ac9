using ActorLab.Cluster;
using ActorLab.Controller;

namespace ActorLab.Programs;

/// <summary>What each node has logged and done wrong, in the files that <c>log tail</c> reads. Safe for any thread.</summary>
public sealed class NodeDiaries : IDisposable
{
    private const int MaxMishaps = 8;

    private readonly Dictionary<string, Diary> _diaries;
    private Mishap? _firstBreach;

    public NodeDiaries(DataFolder folder, Supervisor supervisor)
    {
        _diaries = supervisor.Names.ToDictionary(node => node, node => new Diary(new LogFiles(LogFiles.FolderIn(folder.NodeFolder(node)))));
        supervisor.Ended += (node, how) => Write(node, "lab", "info", $"The process has ended ({how}).");
        supervisor.EndedUnexpectedly += end => Keep(
            new Mishap(
                MishapKind.Warning, end.Node,
                $"{end.Node} exited unexpectedly ({NodeProcess.EndOf(end.ExitCode)}){NodeProcess.ReasonIn(end.LastLines)}"),
            isExit: true);
    }

    /// <summary>Told at once of each mishap, except for exits, which the supervisor tells.</summary>
    public event Action<Mishap>? Noted;

    /// <summary>The first time that a node broke the protocol; null if none has.</summary>
    public Mishap? FirstBreach => Volatile.Read(ref _firstBreach);

    /// <summary>A process of the node is about to start.</summary>
    public void Begin(string node)
    {
        Write(node, "lab", "info", "A process starts.");
        lock (_diaries[node])
        {
            _diaries[node].Mishaps.Clear();
        }
    }

    public void Log(string node, string line) => Write(node, "stderr", "info", line);

    public void Note(Mishap mishap)
    {
        if (mishap.Kind == MishapKind.Protocol)
        {
            Interlocked.CompareExchange(ref _firstBreach, mishap, null);
        }

        Keep(mishap);
        Noted?.Invoke(mishap);
    }

    /// <summary>Those of its last process, oldest first, but for its exit.</summary>
    public IReadOnlyList<Mishap> MishapsOf(string node)
    {
        lock (_diaries[node])
        {
            return [.. _diaries[node].Mishaps];
        }
    }

    /// <summary>Of any of its processes; null if there was none.</summary>
    public Mishap? LastMishapOf(string node) => _diaries[node].Last;

    public void Dispose()
    {
        foreach (var diary in _diaries.Values)
        {
            lock (diary)
            {
                diary.Files.Dispose();
            }
        }
    }

    private void Keep(Mishap mishap, bool isExit = false)
    {
        // A service has no diary.
        if (_diaries.TryGetValue(mishap.Node, out var diary))
        {
            Write(mishap.Node, "lab", mishap.Kind == MishapKind.Warning ? "warn" : "error", mishap.Sentence);
            lock (diary)
            {
                diary.Last = mishap;
                if (!isExit && diary.Mishaps.Count < MaxMishaps)
                {
                    diary.Mishaps.Add(mishap);
                }
            }
        }
    }

    private void Write(string node, string source, string level, string text)
    {
        lock (_diaries[node])
        {
            try
            {
                _diaries[node].Files.Append(new LogLine(TraceRing.Now, node, source, level, text));
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The disk is full. The node runs on, and its last lines are still in memory.
            }
        }
    }

    private sealed class Diary(LogFiles files)
    {
        public LogFiles Files => files;

        public List<Mishap> Mishaps { get; } = [];

        public Mishap? Last { get; set; }
    }
}
