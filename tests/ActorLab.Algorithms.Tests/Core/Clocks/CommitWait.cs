using ActorLab.Core;
using MemoryPack;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Tests.Clocks;

[MemoryPackable]
[MemoryPackUnion(0, typeof(Commit))]
public abstract partial record Transaction
{
    /// <summary>A user's transaction begins.</summary>
    [MemoryPackable]
    public sealed partial record Commit : Transaction;
}

/// <param name="Stamp">The timestamp of the transaction; null before there is one.</param>
/// <param name="IsVisible">Others may read what it wrote.</param>
public sealed record Committed(long? Stamp, bool IsVisible) : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

/// <summary>
/// Takes one transaction, as a leader of Spanner does (Corbett et al., 2012, section 4.1.2). Start: its timestamp is not less than
/// TT.now().latest. Commit wait: nobody sees what it wrote before TT.after(timestamp).
/// </summary>
/// <param name="waits">False for one that shows it at once.</param>
public sealed class CommitWait(bool waits = true) : IRole<Committed, NoDisk, Transaction>
{
    private static readonly Timer Look = Timer.Fixed("look", TimeSpan.FromMilliseconds(1));

    public NoDisk EmptyDisk => NoDisk.Instance;

    public Committed Boot(NoDisk disk, Turn<Transaction> turn) => new(null, false);

    public Committed Receive(Committed state, Address sender, Transaction message, Turn<Transaction> turn)
    {
        if (waits)
        {
            turn.Start(Look);
        }

        return new Committed(turn.Clock.Latest, !waits);
    }

    public Committed Expire(Committed state, Timer timer, Turn<Transaction> turn)
    {
        if (turn.Clock.Earliest > state.Stamp)
        {
            return state with { IsVisible = true };
        }

        turn.Start(Look);
        return state;
    }

    /// <summary>Two nodes, each with a transaction of its own.</summary>
    public static Scenario Of(PhysicalClocks clocks, bool waits = true)
    {
        Seq<Address> leaders = [Address.Parse("n1/leader"), Address.Parse("n2/leader")];
        var order = new Observer<Order>("order", new Order(null, true), See);
        return new Scenario
        {
            Name = "commit-wait",
            Placements = [.. leaders.Select(leader => new Placement(leader, RoleBinding.Of(new CommitWait(waits))))],
            Workload = [.. leaders.Select(leader => new PlannedOperation(leader, new Transaction.Commit()))],
            Observers = [order],
            Properties =
            [
                new Property.Always(
                    "External Consistency", "A transaction that begins when another is visible has no earlier timestamp.",
                    world => world.Observed(order).IsKept),
                new Property.Sometimes(
                    "Both", "Both transactions are visible.", world => world.All<Committed>().All(leader => leader.State.IsVisible)),
            ],
            Clocks = clocks,
            ValidEnd = world => world.All<Committed>().All(leader => !world.IsUp(leader.Address) || leader.State.IsVisible),
        };
    }

    private static Order See(Order order, Happening turn)
    {
        var (before, after) = (turn.Before as Committed, (Committed)turn.After);
        var begins = before is { Stamp: null } && after.Stamp is not null;
        var isKept = order.IsKept && !(begins && after.Stamp < order.Visible);
        return after.IsVisible && before is not { IsVisible: true }
            ? new Order(Math.Max(order.Visible ?? long.MinValue, after.Stamp!.Value), isKept)
            : isKept == order.IsKept ? order : order with { IsKept = isKept };
    }

    /// <param name="Visible">The latest timestamp that is visible.</param>
    /// <param name="IsKept">So far.</param>
    public sealed record Order(long? Visible, bool IsKept);
}
