using ActorLab.Cluster;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Controller;

/// <summary>
/// Collects the nodes' logs through their control ports, on demand. A node that does not answer is read from its files if they are
/// on this machine. Otherwise the lab has what it collected earlier, which is why it polls such nodes all the time.
/// </summary>
public sealed class CentralLog : IAsyncDisposable
{
    public const int MaxLinesPerNode = LogSyntax.MaxLines;

    private static readonly TimeSpan PollEvery = TimeSpan.FromSeconds(1);

    private readonly DataFolder _folder;
    private readonly Supervisor _supervisor;
    private readonly NodeClient _nodes;
    private readonly ILogger _log;
    private readonly SemaphoreSlim _reading = new(1);
    private readonly SemaphoreSlim _exporting = new(1);
    private readonly PeriodicTimer _timer = new(PollEvery);
    private readonly Task _polling;
    private volatile List<Source> _sources;
    private long _count;
    private long _exported;
    private long _exportBegan;

    public CentralLog(DataFolder folder, Supervisor supervisor, NodeClient nodes, ILogger log)
    {
        (_folder, _supervisor, _nodes, _log) = (folder, supervisor, nodes, log);
        _sources = [.. supervisor.Names.Select(SourceOf)];
        supervisor.Added += node => _sources = [.. _sources, SourceOf(node)];
        _polling = Poll();

        Source SourceOf(string node) => new(node, LogFiles.FolderIn(folder.NodeFolder(node)));
    }

    /// <summary>Null unless a user has named a collector.</summary>
    public OtlpExport? Export { get; private set; }

    /// <summary>The nodes whose latest lines could not be read last time.</summary>
    public IEnumerable<string> Unread => _sources.Where(source => source.IsUnread).Select(source => source.Node);

    /// <summary>Asks all nodes, and returns the lines collected after a position, node by node.</summary>
    public async Task<LogPage> Read(long after, CancellationToken stopped)
    {
        await _reading.WaitAsync(stopped).ConfigureAwait(false);
        try
        {
            await Task.WhenAll(_sources.Select(source => Collect(source, stopped))).ConfigureAwait(false);
            return new LogPage([.. _sources.SelectMany(source => source.Lines).Where(one => one.Number > after).Select(one => one.Line)], _count);
        }
        finally
        {
            _reading.Release();
        }
    }

    /// <summary>Flushes and ends the present export. Unless the endpoint is null, begins another with the lines not yet exported.</summary>
    public async Task ExportTo(Uri? endpoint)
    {
        await _exporting.WaitAsync().ConfigureAwait(false);
        try
        {
            await Feed().ConfigureAwait(false);
            Export?.Dispose();

            // An endpoint that took nothing was probably the wrong one: its lines are left for the next.
            _exportBegan = _exported = Export?.Deliveries is { Accepted: 0, Partial: 0 } ? _exportBegan : _exported;
            Export = endpoint is null ? null : new OtlpExport(endpoint, _folder.Run.LabId);
        }
        finally
        {
            _exporting.Release();
        }
    }

    public async ValueTask DisposeAsync()
    {
        _timer.Dispose();
        await _polling.ConfigureAwait(false);
        await ExportTo(null).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the lab must end whatever happens here
    }

    private async Task Poll()
    {
        while (await _timer.WaitForNextTickAsync().ConfigureAwait(false))
        {
            await _exporting.WaitAsync().ConfigureAwait(false);
            try
            {
                if (Export is null && _folder.Run.State == LabState.Ready
                    && _sources.Exists(source => !source.IsLocal && IsRunning(source)))
                {
                    await Read(long.MaxValue, CancellationToken.None).ConfigureAwait(false);
                }

                await Feed().ConfigureAwait(false);
            }
            catch (Exception e)
            {
                _log.Error(e, "Collecting the logs failed");
            }
            finally
            {
                _exporting.Release();
            }
        }
    }

    private async Task Feed()
    {
        if (Export is { } export)
        {
            (var lines, _exported) = await Read(_exported, CancellationToken.None).ConfigureAwait(false);
            export.Add(lines);
        }
    }

    private bool IsRunning(Source source) => _supervisor[source.Node].Life == NodeLife.Running;

    private async Task Collect(Source source, CancellationToken stopped)
    {
        var page = await Ask(source, stopped).ConfigureAwait(false) ?? (source.IsLocal ? LogFiles.Read(source.Folder, source.Position) : null);
        (source.IsUnread, source.Position) = (page is null, page?.Next ?? source.Position);
        var lines = page is { HasGap: true, Lines: [var first, ..] }
            ? page.Lines.Prepend(new LogLine(first.At, source.Node, "node", "warn", "Lines are missing here: the node deleted them before the lab read them."))
            : page?.Lines;
        foreach (var line in lines ?? [])
        {
            source.Lines.Enqueue((Interlocked.Increment(ref _count), line));
            if (source.Lines.Count > MaxLinesPerNode)
            {
                source.Lines.Dequeue();
            }
        }
    }

    private async Task<LogPage?> Ask(Source source, CancellationToken stopped)
    {
        try
        {
            return IsRunning(source)
                ? await _nodes.Read<LogPage>(source.Node, $"log?after={source.Position}", stopped).ConfigureAwait(false)
                : null;
        }
        catch (NodeSilent)
        {
            return null;
        }
    }

    private sealed record Source(string Node, string Folder)
    {
        public Queue<(long Number, LogLine Line)> Lines { get; } = new();

        public long Position { get; set; }

        public bool IsUnread { get; set; }

        public bool IsLocal => LogFiles.AreIn(Folder);
    }
}
