using ActorLab.Core;
using static ActorLab.Checking.DependencyKind;

namespace ActorLab.Checking;

/// <summary>One of Adya's classes of cycles.</summary>
/// <param name="Name">As Elle reports it.</param>
/// <param name="RulesOut">The weakest level that forbids it.</param>
/// <param name="Next">
/// An automaton that recognises it among the cycles of that level's graph. It reads the kinds of edges from state 0 and accepts in
/// <see cref="Accept"/>.
/// </param>
internal sealed record CycleShape(string Name, IsolationLevel RulesOut, Func<int, DependencyKind, int> Next)
{
    public const int Reject = -1;
    public const int Accept = 2;
    public const int States = 3;

    public static readonly CycleShape G0 = new("G0", IsolationLevel.ReadUncommitted, (state, kind) => state > 0 || kind == WriteWrite ? Accept : Reject);

    public static readonly CycleShape G1c = new("G1c", IsolationLevel.ReadCommitted, (state, kind) => state > 0 || kind == WriteRead ? Accept : Reject);

    public static readonly CycleShape Single = new(
        "G-single-item", IsolationLevel.SnapshotIsolation, (state, kind) => (state == 0) == (kind == ReadWrite) ? Accept : Reject);

    public static readonly CycleShape Nonadjacent = new(
        "G-nonadjacent-item", IsolationLevel.SnapshotIsolation, (state, kind) => kind == ReadWrite ? Math.Min(state + 1, Accept) : state > 0 ? state : Reject);

    public static readonly CycleShape G2 = new(
        "G2-item", IsolationLevel.Serializable, (state, kind) => state == Accept ? Accept : kind == ReadWrite ? state + 1 : Reject);

    /// <summary>The most severe first.</summary>
    public static readonly CycleShape[] All = [G0, G1c, Single, Nonadjacent, G2];

    public static CycleShape Of(Seq<Dependency> cycle) => cycle.Count(edge => edge.Kind == ReadWrite) switch
    {
        0 => cycle.Any(edge => edge.Kind == WriteRead) ? G1c : G0,
        1 => Single,
        _ => cycle.Where((edge, i) => edge.Kind == ReadWrite && cycle[(i + 1) % cycle.Count].Kind == ReadWrite).Any() ? G2 : Nonadjacent,
    };

    public Anomaly ToAnomaly(TxnOrder order, string summary, Seq<Seq<Dependency>> cycles) => new(
        Name + order switch { TxnOrder.Session => "-process", TxnOrder.RealTime => "-realtime", _ => "" },
        RulesOut.With(order), summary, [.. cycles.SelectMany(cycle => cycle).Select(edge => edge.From).Distinct().Order()])
    {
        Cycles = cycles,
        CommonName = cycles.IsEmpty || Of(cycles[0]) != this ? null : CommonNameOf(cycles[0]),
    };

    private string? CommonNameOf(Seq<Dependency> cycle) =>
        (cycle.Select(edge => edge.Kind).Order().ToArray(), cycle.DistinctBy(edge => edge.Earlier?.Key).Count()) switch
        {
            ([.., WriteWrite], _) => "dirty write",
            ([.., WriteRead], _) => "circular information flow",
            ([WriteWrite, ReadWrite], 1) => "lost update",
            ([WriteRead, ReadWrite], 2) => "read skew",
            ([ReadWrite, ReadWrite], 2) => "write skew",
            ([WriteRead, WriteRead, ReadWrite, ReadWrite], > 1) when this == Nonadjacent => "long fork",
            ([ReadWrite, Session or RealTime], _) => "stale read",
            _ => null,
        };
}
