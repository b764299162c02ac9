using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What a recorded global state promises (sections 4 and 5), whoever recorded it and how.</summary>
/// <param name="Members">All accounts.</param>
/// <param name="Money">All there is at the start.</param>
/// <param name="Spends">Whether users use money up, as work that is done.</param>
public sealed record SnapshotProperties(Set<NodeId> Members, long Money, bool Spends)
{
    public const string RecordedTotal = "Recorded Total";

    public const string StableProperty = "Stable Property";

    public const string SnapshotsComplete = "Snapshots Complete";

    public const string MoneyInFlight = "Money In Flight Recorded";

    public const string SnapshotsOverlap = "Snapshots Overlap";

    public const string TerminationDetected = "Termination Detected";

    /// <summary>Whether two snapshots may be under way at once.</summary>
    public bool MayOverlap { get; init; } = true;

    /// <summary>Whether money moves.</summary>
    public bool Moves { get; init; } = true;

    public Seq<Property> All =>
    [
        Spends
            ? new Property.Always(
                StableProperty,
                "If a snapshot shows no work in any process or channel, no process has work now or later.",
                world => Complete(world).All(one => one.Total <= Money && (one.Total > 0 || IsIdle(world))))
            {
                Covers = Coverage.When("snapshot without work", world => Complete(world).Any(snapshot => snapshot.Total == 0)),
                Assumes = Premise.CrashFaults,
                Explain = world => Complete(world).Any(one => one.Total > Money)
                    ? "a snapshot shows more work than there ever was"
                    : "a snapshot shows no work, although a process still has some",
            }
            : new Property.Always(
                RecordedTotal,
                "In every complete snapshot, accounts and channels add up to the bank's total.",
                world => Complete(world).All(one => one.Total == Money))
            {
                Covers = Snapshots,
                Assumes = Premise.CrashFaults,
                Explain = world => Complete(world).Where(one => one.Total != Money).Select(one =>
                    $"snapshot {one.Id} has {one.InAccounts} in accounts and {one.InFlight} in channels, but the bank has {Money}").First(),
            },
        new Property.Temporal(
            SnapshotsComplete, "Every snapshot eventually completes, unless a node stays down.",
            Formula.AlwaysEventually(new Formula.Now(
                "no snapshot is in progress, or a node is down",
                world => world.Addresses.Any(address => !world.IsUp(address)) || IsQuiet(world))))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
        .. Witnesses.Where(one => one.Name switch
        {
            MoneyInFlight => Moves,
            SnapshotsOverlap => MayOverlap,
            _ => Spends,
        }),
    ];

    /// <summary>The processes keep only the latest ones.</summary>
    private Coverage Snapshots => new("recent snapshot", world => Complete(world).Count());

    private Seq<Property> Witnesses =>
    [
        new Property.Sometimes(
            MoneyInFlight, "A complete snapshot has money in a channel.",
            world => Complete(world).Any(one => one.InFlight > 0)),
        new Property.Sometimes(
            SnapshotsOverlap, "A process records two snapshots at once.",
            world => world.All<IHasAccount>().Any(account => account.State.Account.Parts.Values.Count(part => !part.IsComplete) > 1)),
        new Property.Sometimes(
            TerminationDetected, "A snapshot finds that the work is done.",
            world => Complete(world).Any(one => one.Total == 0)),
    ];

    /// <summary>The snapshots of which all parts are complete, with their initiators or where they were recorded.</summary>
    public IEnumerable<GlobalSnapshot> Complete(IWorld world)
    {
        var known = Map<SnapshotId, GlobalSnapshot>.Empty;
        foreach (var (address, state) in world.All<IHasAccount>())
        {
            foreach (var (id, global) in state.Account.Collected)
            {
                known = known.Set(id, With(known, id, global.Parts));
            }

            foreach (var (id, part) in state.Account.Parts)
            {
                if (part.IsComplete)
                {
                    known = known.Set(id, With(known, id, Map.Of((address.Node, part))));
                }
            }
        }

        return known.Values.Where(one => one.Parts.Count == Members.Count);
    }

    private static GlobalSnapshot With(
        Map<SnapshotId, GlobalSnapshot> known, SnapshotId id, Map<NodeId, LocalSnapshot> parts) =>
        new(id, known.Find(id)?.Parts.SetAll(parts) ?? parts);

    private static bool IsIdle(IWorld world) => world.All<IHasAccount>().All(account => account.State.Account.Balance == 0);

    /// <summary>
    /// Where initiators collect, all is collected; else no channel is still being recorded, and all took part.
    /// </summary>
    private bool IsQuiet(IWorld world)
    {
        var states = world.All<IHasAccount>().ToList();
        var begun = states.Where(account => account.State.Account.Taken > 0).ToList();
        return states.All(account => account.State.Account.Parts.Values.All(part => part.IsComplete))
            && begun.All(account => Enumerable.Range(1, account.State.Account.Taken).All(number =>
                IsWhole(states, new SnapshotId(account.Address.Node, number), account.State)));
    }

    private bool IsWhole(List<(Address Address, IHasAccount State)> states, SnapshotId id, IHasAccount initiator) =>
        initiator.Account.Collected.TryGetValue(id, out var collected)
            ? collected.Parts.Count == Members.Count
            : states.All(account => account.State.Account.Parts.ContainsKey(id))
                || (!initiator.Account.Collected.IsEmpty // kept no longer
                    && id.Number < initiator.Account.Collected.Keys.First().Number);
}
