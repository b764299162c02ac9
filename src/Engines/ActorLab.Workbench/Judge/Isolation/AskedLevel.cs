using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using static ActorLab.Core.IsolationLevel;

namespace ActorLab.Workbench;

/// <summary>A level by one of its names. One that the checker does not have is judged by the two that it lies between.</summary>
/// <param name="Name">As the user wrote it.</param>
/// <param name="Weaker">What rules this out rules out the level.</param>
/// <param name="Stronger">If this holds, so does the level.</param>
public sealed record AskedLevel(string Name, IsolationLevel Weaker, IsolationLevel Stronger)
{
    /// <summary>Elle's further names. Repeatable read differs from serializable only in predicate reads, which these histories lack.</summary>
    private static readonly (IsolationLevel Weaker, IsolationLevel Stronger, string[] Names)[] Others =
    [
        (ReadUncommitted, ReadUncommitted, ["PL-1"]),
        (ReadCommitted, ReadCommitted, ["PL-2"]),
        (SnapshotIsolation, SnapshotIsolation, ["PL-SI"]),
        (Serializable, Serializable, ["repeatable-read", "PL-2.99", "conflict-serializable", "PL-3"]),
        (StrictSerializable, StrictSerializable, ["strong-serializable", "PL-SS"]),
        (ReadCommitted, SnapshotIsolation,
        [
            "cursor-stability", "PL-CS", "monotonic-view", "PL-2L", "monotonic-snapshot-read", "PL-MSR", "monotonic-atomic-view", "consistent-view",
            "PL-2+", "forward-consistent-view", "PL-FCV", "read-atomic", "ROLA", "causal-cerone", "parallel-snapshot-isolation", "prefix",
        ]),
        (ReadCommitted, Serializable, ["update-serializable", "PL-3U"]),
        (ReadUncommitted, StrongSessionSnapshotIsolation, ["strong-session-read-uncommitted", "strong-session-PL-1"]),
        (ReadCommitted, StrongSessionSnapshotIsolation, ["strong-session-read-committed", "strong-session-PL-2"]),
        (ReadUncommitted, StrongSnapshotIsolation, ["strong-read-uncommitted", "strong-PL-1"]),
        (ReadCommitted, StrongSnapshotIsolation, ["strong-read-committed", "strong-PL-2"]),
    ];

    /// <summary>How the verdict comes about, if the name is not the checker's own.</summary>
    public string? Remark => Weaker != Stronger ? $"{Name} is decided by its neighbours: it holds if {Stronger} does, and is ruled out if {Weaker} is."
        : Name != Stronger.Name ? $"{Name} is checked as {Stronger}."
        : null;

    /// <exception cref="BadInput">No level has that name.</exception>
    public static AskedLevel Named(string name) => All.Select(level => new AskedLevel(level.Name, level, level))
        .Concat(Others.SelectMany(row => row.Names.Select(other => new AskedLevel(other, row.Weaker, row.Stronger))))
        .FirstOrDefault(level => level.Name.Equals(name.TrimStart(':'), StringComparison.OrdinalIgnoreCase))
        ?? throw new BadInput(Suggest.Unknown("level", name, All.Select(level => level.Name)));

    public bool? HoldsIn(IsolationResult result) => result.Holds[Stronger] == true ? true : result.Holds[Weaker] == false ? false : null;

    public override string ToString() => Name;
}
