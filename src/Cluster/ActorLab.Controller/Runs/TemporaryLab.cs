using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Serilog.Core;

namespace ActorLab.Controller;

/// <summary>Starts a temporary lab with its live page. The program gives this to commands below it, which know no page.</summary>
public delegate Task<TemporaryLab> StartLab(UpOptions options, Action<ScenarioBoard> prepare, CancellationToken stopped);

/// <summary>
/// A lab for one run, measurement or replay: in a temporary folder, without a console, gone afterwards. Its log and those of its
/// nodes can be read until it is disposed.
/// </summary>
public sealed class TemporaryLab : IAsyncDisposable
{
    private readonly CancellationTokenSource _ended = new();
    private readonly DataFolder _data;
    private readonly Logger _log;
    private readonly bool _ownsFolder;
    private Task _upkeep = Task.CompletedTask;

    private TemporaryLab(DataFolder data, bool ownsFolder) => (_data, _log, _ownsFolder) = (data, LabParts.LogIn(data), ownsFolder);

    public LabParts Parts { get; private set; } = null!;

    public string Token { get; private set; } = "";

    /// <summary>From the first process to a leader.</summary>
    public TimeSpan StartTook { get; private set; }

    /// <summary>Null unless somebody has given it one. It ends with the lab.</summary>
    public ILivePage? Page { get; set; }

    /// <summary>Starts the nodes, and waits until they are one cluster with leaders.</summary>
    /// <param name="catalogue">What the nodes can run.</param>
    /// <param name="options">As for <c>lab up</c>; the folder and the console's port in it are not used.</param>
    /// <param name="prepare">Adds scenarios, such as those with parameters, before the nodes start.</param>
    /// <param name="stopped">Ends the start, and leaves nothing behind.</param>
    /// <exception cref="BadInput">A scenario cannot be built for these nodes.</exception>
    /// <exception cref="CommandFailed">A node did not start.</exception>
    public static Task<TemporaryLab> Start(
        ScenarioCatalogue catalogue, UpOptions options, Action<ScenarioBoard> prepare, CancellationToken stopped) =>
        StartOrSalvage(catalogue, options, prepare, _ => Task.CompletedTask, stopped);

    /// <summary>The same. If the nodes do not come up, <paramref name="salvage"/> can read their logs before those are deleted.</summary>
    public static async Task<TemporaryLab> StartOrSalvage(
        ScenarioCatalogue catalogue, UpOptions options, Action<ScenarioBoard> prepare, Func<LabParts, Task> salvage,
        CancellationToken stopped, IEnumerable<NodeId>? names = null)
    {
        var lab = await Assemble(catalogue, options, prepare, names: names).ConfigureAwait(false);
        try
        {
            await lab.StartNodes(stopped).ConfigureAwait(false);
            return lab;
        }
        catch
        {
            await salvage(lab.Parts).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await lab.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>A lab whose nodes the caller starts itself.</summary>
    /// <param name="catalogue">What the nodes can run.</param>
    /// <param name="options">As for <see cref="Start"/>.</param>
    /// <param name="prepare">Adds scenarios.</param>
    /// <param name="folder">The caller's, which is emptied first and stays afterwards; null for one that goes with the lab.</param>
    /// <param name="names">Of the nodes; n1, n2 and so on if not given.</param>
    public static async Task<TemporaryLab> Assemble(
        ScenarioCatalogue catalogue, UpOptions options, Action<ScenarioBoard> prepare, string? folder = null,
        IEnumerable<NodeId>? names = null)
    {
        var root = folder ?? Directory.CreateTempSubdirectory("actorlab-lab-").FullName;
        TemporaryLab? lab = null;
        try
        {
            lab = new TemporaryLab(DataFolder.Open(root, options.Shape, fresh: true), ownsFolder: folder is null);
            var tokenFile = Path.Combine(root, "token");
            lab.Token = LabToken.Create(tokenFile);
            lab._data.Update(run => run with { TokenFile = tokenFile });
            lab.Parts = new LabParts(catalogue, options with { Data = root }, lab._data, (tokenFile, lab.Token), lab._log, names);
            prepare(lab.Parts.Board);
            return lab;
        }
        catch
        {
            if (lab is not null)
            {
                await lab.DisposeAsync().ConfigureAwait(false);
            }
            else if (folder is null)
            {
                Directory.Delete(root, recursive: true);
            }

            throw;
        }
    }

    /// <summary>Starts the nodes of a lab that was only assembled, and waits until they are one cluster with leaders.</summary>
    /// <exception cref="CommandFailed">A node did not start.</exception>
    public async Task StartNodes(CancellationToken stopped)
    {
        var watch = Stopwatch.StartNew();
        await Parts.StartCluster(_ => { }, new() { IsTemporary = _ownsFolder }, stopped).ConfigureAwait(false);
        StartTook = watch.Elapsed;
        _log.Information("Ready after {Seconds:0.0} s", StartTook.TotalSeconds);
        _upkeep = Parts.KeepUp(_ended.Token);
    }

    /// <summary>The leader now.</summary>
    /// <exception cref="CommandFailed">There was none for 30 s.</exception>
    public async Task<LeaderInTerm> Leader(string scenario, CancellationToken stopped)
    {
        for (var deadline = DateTimeOffset.Now.AddSeconds(30); DateTimeOffset.Now < deadline;)
        {
            if (await Parts.Survey.Leader(scenario, stopped).ConfigureAwait(false) is { } leader)
            {
                return leader;
            }

            await Task.Delay(20, stopped).ConfigureAwait(false);
        }

        throw new CommandFailed("There was no leader for 30 s.");
    }

    /// <summary>Processor time and resident memory of the nodes that run.</summary>
    public IReadOnlyList<(string Node, TimeSpan Processor, long Resident)> Usage() =>
    [
        .. Parts.Supervisor.Nodes.Where(node => node.Pid is not null).Select(node =>
        {
            using var process = Process.GetProcessById(node.Pid!.Value);
            return (node.Name, process.TotalProcessorTime, process.WorkingSet64);
        }),
    ];

    /// <summary>Journal commits since each node's process began, by node.</summary>
    public async Task<IReadOnlyDictionary<string, long>> Commits(CancellationToken stopped) =>
        (await Parts.Survey.Statuses(stopped).ConfigureAwait(false))
            .Where(status => status.Answer is not null)
            .ToDictionary(status => status.Node.Name, status => status.Answer!.Journal.Commits);

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync().ConfigureAwait(false);
        await _upkeep.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (Page?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
        await (Parts?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
        await new LogEnd(_log).DisposeAsync().ConfigureAwait(false);
        _data.Dispose();
        if (_ownsFolder)
        {
            Directory.Delete(_data.Root, recursive: true);
        }
    }
}
