namespace ActorLab.Inspection;

/// <summary>Settings that a command has given the nodes that start from now on. They win over all others.</summary>
/// <param name="Settings">All but the seed nodes.</param>
/// <param name="Seeds">Names of nodes, whose addresses the host knows; null for the host's own list.</param>
public sealed record ClusterTuning(List<HoconSetting> Settings, string[]? Seeds)
{
    public static readonly ClusterTuning None = new([], null);
}
