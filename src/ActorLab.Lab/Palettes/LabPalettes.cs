using ActorLab.Console;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary>The palettes of a lab.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class LabPalettes
{
    public static IReadOnlyList<Palette> For(LabContext lab) => lab.Bin is { } bin ? OfProgram(lab, bin, new PausedOperations(lab)) :
    [
        ClusterPalette.For(lab),
        NodePalette.For(lab),
        PartitionPalette.For(lab),
        LinkPalette.For(lab),
        FaultPalette.For(lab),
        .. lab.HasRoles ? OfRoles(lab, new PausedOperations(lab)) : [JournalPalette.For(lab), LogPalette.For(lab), LivePalette.For(lab)],

        // A user's algorithm keeps its name, even if it is one of these.
        .. new[] { ActorPalette.For(lab), ShardingPalette.For(lab), RemotePalette.For(lab) }
            .Where(palette => !lab.HasRoles || AlgorithmIndex.FindForm(palette.Name) is null),
    ];

    private static IReadOnlyList<Palette> OfProgram(LabContext lab, LivePrograms bin, PausedOperations paused) =>
    [
        new WorkloadPalette(lab, bin, paused).Palette,
        NodePalette.For(lab),
        PartitionPalette.For(lab),
        LinkPalette.For(lab),
        FaultPalette.For(lab),
        new TimePalette(lab, paused).Palette,
        LogPalette.For(lab),
        LivePalette.For(lab),
    ];

    private static IEnumerable<Palette> OfRoles(LabContext lab, PausedOperations paused) =>
    [
        ScenarioPalette.For(lab),
        .. AlgorithmIndex.Forms.Select(scenario => RoleTroubles.NamedIn(paused.In(ScenarioPalette.Of(lab, scenario), scenario), lab)),
        .. AlgorithmIndex.FindForm(TimePalette.Name) is null ? [new TimePalette(lab, paused).Palette] : Array.Empty<Palette>(),
        TracePalette.For(lab),
        LogPalette.For(lab),
        ClocksPalette.For(lab),
        LivePalette.For(lab),
    ];

    /// <summary>Turns a silent node into a command that failed.</summary>
    internal static CommandHandler OrFailed(CommandHandler handler) => async (c, stopped) =>
    {
        try
        {
            await handler(c, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e)
        {
            throw new CommandFailed(e.Message);
        }
    };

    internal static string Since(TimeSpan time) => time switch
    {
        { TotalSeconds: < 60 } => $"{time.TotalSeconds:0}s",
        { TotalMinutes: < 60 } => $"{(int)time.TotalMinutes}m {time.Seconds:00}s",
        _ => $"{(int)time.TotalHours}h {time.Minutes:00}m",
    };
}
