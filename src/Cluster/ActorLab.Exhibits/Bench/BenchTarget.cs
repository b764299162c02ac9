using System.Diagnostics;
using ActorLab.Controller;

namespace ActorLab.Exhibits;

/// <summary>A replicated store that is measured over etcd's API: processes of its own, in a folder of its own, gone afterwards.</summary>
internal abstract class BenchTarget : IAsyncDisposable
{
    public abstract string Name { get; }

    /// <summary>Travels with each call.</summary>
    public abstract string Token { get; }

    public abstract IReadOnlyList<string> Members { get; }

    /// <summary>The port of a member for clients.</summary>
    public abstract int PortOf(string member);

    public abstract Task<string> Leader(CancellationToken stopped);

    /// <summary>Syncs of each member's log since it began.</summary>
    public abstract Task<IReadOnlyDictionary<string, long>> Syncs(CancellationToken stopped);

    /// <summary>The processes of the members that run.</summary>
    public abstract IReadOnlyList<(string Member, int Pid)> Processes { get; }

    /// <summary>The folder with what each member keeps.</summary>
    public abstract string FolderOf(string member);

    public abstract Task Kill(string member);

    /// <summary>Starts a member that was killed.</summary>
    public abstract Task Restart(string member, CancellationToken stopped);

    public abstract ValueTask DisposeAsync();

    /// <summary>Processor time and resident memory of the members that run.</summary>
    public IReadOnlyList<(string Member, TimeSpan Processor, long Resident)> Usage() =>
    [
        .. Processes.Select(member =>
        {
            using var process = Process.GetProcessById(member.Pid);
            return (member.Member, process.TotalProcessorTime, process.WorkingSet64);
        }),
    ];

    public long BytesOnDisk(string member) => new DirectoryInfo(FolderOf(member))
        .EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file is { Exists: true } ? file.Length : 0);
}

/// <summary>A lab that runs Raft.</summary>
internal class LabTarget : BenchTarget
{
    private readonly TemporaryLab _bench;

    protected LabTarget(TemporaryLab bench) => _bench = bench;

    public override string Name => "lab";

    public override string Token => _bench.Token;

    public override IReadOnlyList<string> Members => _bench.Parts.Supervisor.Names;

    public override IReadOnlyList<(string Member, int Pid)> Processes =>
        [.. _bench.Parts.Supervisor.Nodes.Where(node => node.Pid is not null).Select(node => (node.Name, node.Pid!.Value))];

    public static async Task<BenchTarget> Start(StartLab start, int members, string store, CancellationToken stopped) =>
        new LabTarget(await start(OptionsOf(members, store), _ => { }, stopped).ConfigureAwait(false));

    public override int PortOf(string member) => _bench.Parts.Setup.Ports[member].ClientPort;

    public override async Task<string> Leader(CancellationToken stopped) =>
        (await _bench.Leader("raft", stopped).ConfigureAwait(false)).Node;

    public override Task<IReadOnlyDictionary<string, long>> Syncs(CancellationToken stopped) => _bench.Commits(stopped);

    public override string FolderOf(string member) => _bench.Parts.Folder.NodeFolder(member);

    public override Task Kill(string member) => _bench.Parts.Supervisor.Kill(member);

    public override Task Restart(string member, CancellationToken stopped) => _bench.Parts.Supervisor.Start(member);

    public override ValueTask DisposeAsync() => _bench.DisposeAsync();

    protected static UpOptions OptionsOf(int members, string store) => new() { Shape = new LabShape(members, store), Etcd = 0 };
}

/// <summary>
/// A lab with its live page open or closed. The judge and the frames run in this process, so its processor time counts in both
/// cases, and with it that of the clients.
/// </summary>
internal sealed class PageTarget(TemporaryLab bench, string page) : LabTarget(bench)
{
    public const string Closed = "page closed";
    public const string Open = "page open";

    public override string Name => page;

    public ILivePage Page { get; } = bench.Page!;

    public override IReadOnlyList<(string Member, int Pid)> Processes => [.. base.Processes, ("lab", Environment.ProcessId)];

    public static async Task<BenchTarget> Start(StartLab start, int members, string store, string page, CancellationToken stopped)
    {
        var started = await start(OptionsOf(members, store), _ => { }, stopped).ConfigureAwait(false);
        if (page != Closed)
        {
            started.Page!.Watch(withAkka: false); // every frame is made, whether or not its reader keeps up
        }

        return new PageTarget(started, page);
    }
}
