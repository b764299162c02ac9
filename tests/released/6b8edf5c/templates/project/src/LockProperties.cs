namespace Own.Algorithm1;

public static class LockProperties
{
    public static readonly Property MutualExclusion =
        new Property.Always("Mutual Exclusion", "At most one client holds the lock.", world => Holders(world) <= 1);

    /// <summary>Without this, a server that never answers would pass.</summary>
    public static readonly Property LockIsGranted =
        new Property.Sometimes("Lock Is Granted", "A client holds the lock.", world => Holders(world) == 1);

    private static int Holders(IWorld world) => world.Running<ClientState>().Count(client => client.State.Holds is not null);
}
