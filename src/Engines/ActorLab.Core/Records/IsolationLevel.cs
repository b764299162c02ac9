namespace ActorLab.Core;

/// <summary>Which earlier transactions a transaction must be ordered after. Each includes the one before.</summary>
public enum TxnOrder
{
    None,

    /// <summary>After every transaction that the same client had completed before it began.</summary>
    Session,

    /// <summary>After every transaction that any client had completed before it began.</summary>
    RealTime,
}

/// <summary>An isolation level as defined by Adya (1999), with the session and real-time variants of Daudjee and Salem (2006).</summary>
public sealed class IsolationLevel
{
    public static readonly IsolationLevel ReadUncommitted = new("read-uncommitted", 0, TxnOrder.None);
    public static readonly IsolationLevel ReadCommitted = new("read-committed", 1, TxnOrder.None);
    public static readonly IsolationLevel SnapshotIsolation = new("snapshot-isolation", 2, TxnOrder.None);
    public static readonly IsolationLevel StrongSessionSnapshotIsolation = new("strong-session-snapshot-isolation", 2, TxnOrder.Session);
    public static readonly IsolationLevel StrongSnapshotIsolation = new("strong-snapshot-isolation", 2, TxnOrder.RealTime);
    public static readonly IsolationLevel Serializable = new("serializable", 3, TxnOrder.None);
    public static readonly IsolationLevel StrongSessionSerializable = new("strong-session-serializable", 3, TxnOrder.Session);
    public static readonly IsolationLevel StrictSerializable = new("strict-serializable", 3, TxnOrder.RealTime);

    private readonly int _strength;

    private IsolationLevel(string name, int strength, TxnOrder order) => (Name, _strength, Order) = (name, strength, order);

    /// <summary>All levels, each listed after every level that it implies.</summary>
    public static IReadOnlyList<IsolationLevel> All { get; } =
    [
        ReadUncommitted, ReadCommitted, SnapshotIsolation, StrongSessionSnapshotIsolation, StrongSnapshotIsolation,
        Serializable, StrongSessionSerializable, StrictSerializable,
    ];

    public string Name { get; }

    public TxnOrder Order { get; }

    /// <summary>Whether every history that this level allows is also allowed by the other.</summary>
    public bool Implies(IsolationLevel other) => _strength >= other._strength && Order >= other.Order;

    /// <summary>The weakest level that implies this one and respects an order.</summary>
    public IsolationLevel With(TxnOrder order) => All.First(level => level.Implies(this) && level.Order >= order);

    public override string ToString() => Name;
}
