using ActorLab.Console;

namespace ActorLab.Inspection;

/// <summary>The inspector's commands. None of them waits for time to pass; a host adds those that do, and those for members.</summary>
public sealed class InspectorPalettes(IInspectedCluster cluster)
{
    public Palette Cluster => new("cluster", "The Akka cluster: its members, and who reaches whom.", new ClusterCommands(cluster).All);

    public Palette Actor => With(new ActorPalette(cluster).Palette, new ActorCommands(cluster).All);

    public Palette Sharding => With(new ShardingPalette(cluster).Palette, [new EntityCommand(cluster).Command]);

    public Palette Remote => new RemotePalette(cluster).Palette;

    public static Palette With(Palette palette, IEnumerable<Command> more) => palette with { Commands = [.. palette.Commands, .. more] };
}
