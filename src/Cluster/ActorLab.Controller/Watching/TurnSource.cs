using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Where a <see cref="RunWatch"/> learns what the nodes do. The nodes of a spec have nothing but the folder.</summary>
/// <param name="Feeds">The folder to which the nodes write their turns.</param>
/// <param name="Machines">Brings the turns of other machines there.</param>
/// <param name="Supervisor">Knows the faults, and the ends of processes.</param>
public sealed record TurnSource(string Feeds, LabMachines? Machines = null, Supervisor? Supervisor = null)
{
    /// <inheritdoc cref="LabMachines.Horizon"/>
    public long Horizon => Machines?.Horizon ?? TraceRing.Now;

    /// <summary>The starts, pauses and ends of all processes, in order.</summary>
    public IEnumerable<TraceLine> Lives() => Supervisor?.Names.SelectMany(Supervisor.Lives.Of).OrderBy(line => line.At).ToList() ?? [];
}
