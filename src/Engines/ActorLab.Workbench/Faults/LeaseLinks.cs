using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>In the playground, a partition can name the store of the leases like a node. No other host has that store.</summary>
public static class LeaseLinks
{
    public static readonly NodeId Store = new("lease");

    public static bool Has(Link link) => link.From == Store || link.To == Store;
}
