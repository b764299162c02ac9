using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>A store's choices according to Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, 2012.</summary>
internal sealed record PublishedStore(string Store, string Class)
{
    public static IReadOnlyList<PublishedStore> All { get; } =
        [new("Dynamo", "PA/EL"), new("VoltDB/H-Store", "PC/EC"), new("MongoDB", "PA/EC"), new("PNUTS", "PC/EL")];

    public static void Show(OutputWriter output)
    {
        output.Line("What published stores choose", Tone.Strong);
        output.Table(
            ["store", "class", "in a partition", "otherwise"],
            All.Select(one => new Cell[]
            {
                Cell.Strong(one.Store), one.Class, one.Class[1] == 'A' ? "availability" : "consistency", one.Class[^1] == 'L' ? "low latency" : "consistency",
            }));
        output.Line("From Abadi 2012, with the default settings of that time; not measured here.", Tone.Dim);
    }
}
