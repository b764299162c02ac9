using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Programs;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>A lab whose nodes run a program that speaks Maelstrom's protocol, from <c>--bin</c>.</summary>
internal sealed class ProgramLab : RunningLab
{
    private readonly LivePrograms _bin;

    private ProgramLab(LabParts parts, LivePrograms bin)
        : base(parts, live => new ProgramFrame(parts.Supervisor, parts.Time, live, bin)) => _bin = bin;

    public override IEnumerable<string> Runs => [_bin.Name];

    public override string StatusCommand => "node list";

    public override IEnumerable<string> SuggestedCommands =>
    [
        _bin.FirstCommand(Suggestions.Started(Parts.Options)[0]),
        $"{_bin.Name} load 10",
        .. Suggestions.Faults(Parts.Options, hasResolver: false),
        "live verdict",
    ];

    public override string WhyNotTestable => "That lab runs a program from --bin, and has no scenarios to test: leave --against out.";

    protected override FaultHosts FaultHost => FaultHosts.ProgramProcesses;

    /// <summary>The programs join the lab first, because the live page needs their load.</summary>
    public static ProgramLab Over(LabParts parts, LivePrograms bin)
    {
        bin.Join(parts.Folder, parts.Supervisor, parts.Survey, parts.Board, parts.Faults, parts.Time, parts.Log);
        return new ProgramLab(parts, bin);
    }

    public override IReadOnlyList<Palette> Palettes()
    {
        var paused = new PausedOperations(Parts.Board, Parts.Time);
        return
        [
            new WorkloadPalette(_bin, Parts.Supervisor, Parts.Survey, Live.Loads, paused).Palette,
            new ProgramNodePalette(Parts.Supervisor, Processes, Parts.Log).Palette,
            .. FaultPalettes(
                partitionFootnote: "Clients and services are never cut off.",
                linkSummary: "Faults for messages between nodes. Those of clients and services are never affected.",
                showsDamagedFrames: false),
            new ProgramTimePalette(_bin, Parts.Time, Parts.Limits, paused).Palette,
            new LogPalette(Parts.Logs).Palette,
            new ProgramLivePalette(_bin, Live).Palette,
        ];
    }

    public override async Task<TimeSpan> Launch(LaunchRequest launch, CancellationToken stopped)
    {
        await launch.OpenConsole().ConfigureAwait(false);
        var watch = Stopwatch.StartNew();
        await _bin.Launch(Parts.Options.Without, mishap => launch.Warn(mishap.Sentence), stopped).ConfigureAwait(false);
        return watch.Elapsed;
    }

    public override double? UptimeSeconds(NodeInfo node, NodeStatus? status) => (DateTimeOffset.Now - node.Started)?.TotalSeconds;

    public override string? TroubleOf(NodeInfo node, NodeStatus? status) => _bin.TroubleOf(node.Name);

    protected override async Task<string> Start(Action<string> progress, string node, Func<string, Task> start)
    {
        await start(node).ConfigureAwait(false);
        progress($"{node} starts");
        return await _bin.WhyNotReady(node).ConfigureAwait(false) is { } why
            ? throw new CommandFailed(why)
            : $" runs as process {Parts.Supervisor[node].Pid}";
    }
}
