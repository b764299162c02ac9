using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>What a lease with fencing tokens promises. Mutual exclusion is not among the promises.</summary>
public static class LeaseProperties
{
    public const string NoLateWrite = "No Late Write";
    public const string TokensRise = "Tokens Rise";
    public const string NobodyWaitsForever = "Nobody Waits Forever";

    /// <summary>The highest token that the file was ever written with, whatever the server remembers.</summary>
    internal static readonly Observer<long> Newest = new(
        "newest token", 0, (newest, turn) => turn.After is FileState file ? Math.Max(newest, TokenOf(file)) : newest);

    public static Property.Sometimes TwoHolders { get; } = new(
        "Two Holders", "Two clients both believe that they hold the lock.",
        world => world.Running<LockClientState>().Count(client => client.State.IsHolding) > 1);

    internal static Seq<Property> Safety { get; } =
    [
        new Property.Always(
            NoLateWrite, "A former holder never overwrites what a newer holder wrote.",
            world => world.Running<FileState>().All(file => TokenOf(file.State) == world.Observed(Newest)))
        {
            Covers = Coverage.When("write under a second token", world => world.All<FileState>().Any(file =>
                file.State.Disk.Recent.DistinctBy(attempt => attempt.Write.Token).Count() > 1)),
            Assumes = Premise.CrashFaults,
        },
        new Property.Always(TokensRise, "Of two holders, the later one has the higher token.", AreRising)
        {
            Covers = Coverage.When("second holder", world => world.All<LockClientState>().Select(client => client.State.Known.Holder)
                .Where(holder => holder is not null).Distinct().Count() > 1),
            Assumes = Premise.CrashFaults,
            Explain = world => string.Join(", and then ", world.All<LockClientState>().Select(client => client.State.Known)
                .Where(record => record.Holder is not null).OrderBy(record => record.Version)
                .Select(record => $"{record.Holder} got token {record.Token}").Distinct()),
        },
    ];

    internal static Property LateWrite { get; } = new Property.Sometimes(
        "A Write Comes Late", "A write reaches the file server after that of a newer holder.",
        world => world.All<FileState>().Any(file => file.State.Disk.Recent.Any(attempt => attempt.IsLate)));

    /// <summary>For the simulator only: in the checker every lease may run out before it is granted.</summary>
    internal static Property Progress { get; } = new Property.Temporal(
        NobodyWaitsForever, "Once all nodes are up, every waiting client gets the lock, even if its holder had crashed.",
        Formula.AlwaysEventually(new Formula.Now(
            "nobody waits, or a node is down",
            world => !world.Addresses.All(world.IsUp) || world.All<LockClientState>().All(client => client.State.Request is null))))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    private static long TokenOf(FileState file) => file.Disk.Content?.Write.Token ?? 0;

    private static bool AreRising(IWorld world)
    {
        var held = world.All<LockClientState>().Select(client => client.State.Known).Where(record => record.Holder is not null).ToList();
        return held.All(one => held.All(other => one.Holder == other.Holder || one.Version > other.Version || one.Token < other.Token));
    }
}
