using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Cluster.Crdt.CrdtCards;

namespace ActorLab.Cluster.Crdt;

/// <summary>Each replica's counts and dots, and the last merge that changed something, entry by entry.</summary>
internal static class CrdtFigures
{
    private const int MaxEntries = 9;

    private const string CountRule = "the greater count wins";
    private const string WriteRule = "the later write wins";
    private const string SeenRule = "what either side has seen";

    public static Illustration Illustration { get; } = new() { Facts = FactsOf, Figures = run => [LastMerge(run), Replicas(run)] };

    private static Grid Replicas(RunSoFar run)
    {
        var replicas = run.All<GossiperState>();
        var entries = replicas.Select(one => EntriesOf(one.State.Replica)).ToList();
        var rows = NamesIn(entries).Select(name => Seq.Of<Box>(
            [name, .. entries.Select(own => new Box(TextOf(own, name), Differ(entries, name) ? Ink.Warn : Ink.Plain))]));
        var says = replicas.DistinctBy(one => one.State.Replica).Count() > 1 ? "The replicas differ." : "All replicas are equal.";
        return new Grid("Replicas", says, [["", .. replicas.Select(one => new Box(run.NameOf(one.Node)))], .. rows]);
    }

    private static Grid LastMerge(RunSoFar run)
    {
        var turn = run.Turns.LastOrDefault(one => one.Received is GossipMessage.Gossip && !ReferenceEquals(one.Before, one.After));
        if (turn is not { Before: GossiperState before, After: GossiperState after }
            || turn.Input is not Input.Deliver(var sender, GossipMessage.Gossip gossip))
        {
            return new Grid("The last merge", "No replica has heard anything new yet.", []);
        }

        var mine = EntriesOf(before.Replica);
        var theirs = EntriesOf(gossip.Replica);
        var merged = EntriesOf(after.Replica);
        var self = turn.Where.Node;
        var entries = NamesIn([mine, theirs, merged]).Select(name => mine.Concat(theirs).Concat(merged).First(one => one.Name == name))
            .ToList();
        var changed = entries.FindAll(entry => Differ([mine, theirs, merged], entry.Name));

        // What a side has seen of a set explains which adds survive, so it is shown even where the sides agree on it.
        var rows = entries.Where(entry => changed.Contains(entry) || changed.Exists(other => other.SeenName == entry.Name))
            .Select(entry => RowOf(entry.Name, TextOf(mine, entry.Name), TextOf(theirs, entry.Name), TextOf(merged, entry.Name))
                .Add(changed.Contains(entry) ? entry.Rule ?? WhyOfDots(entry) : ""));
        var dots = changed.Exists(entry => entry.SeenName is not null)
            ? " An element is in a set while one of its adds is. Each add has a name: n1:2 is the second add at n1."
            : "";
        return new Grid(
            "The last merge", $"{self} merged the state of {sender.Node} into its own, entry by entry, by rules that give the same "
            + $"result in any order.{dots}",
            [["", $"{self} had", $"{sender.Node} sent", "merged", "why"], .. rows]);

        string WhyOfDots(Entry entry) =>
            string.Join('\n', Missing(entry, mine, theirs, sender.Node).Concat(Missing(entry, theirs, mine, self)));
    }

    /// <summary>Why the other side lacks each add of an element that one side has.</summary>
    private static IEnumerable<string> Missing(Entry element, List<Entry> one, List<Entry> other, NodeId otherNode) =>
        from dot in DotsIn(one, element.Name)
        where DotsIn(other, element.Name).Find(dot.Key) != dot.Value
        select DotsIn(other, element.SeenName).Find(dot.Key) >= dot.Value
            ? $"{otherNode} has seen add {dot.Key}:{dot.Value}, and removed it"
            : $"{otherNode} has not seen add {dot.Key}:{dot.Value}, so it stays";

    private static Map<NodeId, long> DotsIn(List<Entry> side, string? name) => side.Find(entry => entry.Name == name)?.Dots ?? default;

    /// <summary>A merged entry has the colour of the side that it came from.</summary>
    private static Seq<Box> RowOf(string name, string mine, string theirs, string merged)
    {
        var origin = merged == mine ? Ink.Blue : merged == theirs ? Ink.Orange : Ink.Purple;
        return mine == theirs && mine == merged
            ? [name, mine, theirs, merged]
            : [name, new(mine, Ink.Blue), new(theirs, Ink.Orange), new(merged, origin)];
    }

    /// <summary>Where there are too many, those that differ are kept.</summary>
    private static List<string> NamesIn(List<List<Entry>> sides) =>
    [
        .. sides.SelectMany(side => side).Select(entry => entry.Name).Distinct().OrderByDescending(name => Differ(sides, name))
            .Take(MaxEntries).Order(StringComparer.Ordinal),
    ];

    private static bool Differ(List<List<Entry>> sides, string name) => sides.DistinctBy(side => TextOf(side, name)).Count() > 1;

    private static string TextOf(List<Entry> entries, string name) => entries.Find(entry => entry.Name == name)?.Text ?? "none";

    private static List<Entry> EntriesOf(ReplicaProjection replica) =>
    [
        .. replica.Grows.Select(one => new Entry($"G-counter: added by {one.Key}", $"{one.Value}", CountRule)),
        .. replica.Counter.Increments.Select(one => new Entry($"counter: plus by {one.Key}", $"{one.Value}", CountRule)),
        .. replica.Counter.Decrements.Select(one => new Entry($"counter: minus by {one.Key}", $"{one.Value}", CountRule)),
        .. EntriesOf("set", replica.Set),
        .. replica.MultiMap.Values.SelectMany(one => EntriesOf($"multimap {one.Key}", one.Value)),
        .. EntriesOf("register", replica.Register),
        .. replica.Map.Values.SelectMany(one => EntriesOf($"map {one.Key}", one.Value)),
    ];

    private static IEnumerable<Entry> EntriesOf(string name, SetProjection set) => set.Seen.IsEmpty ? [] :
    [
        .. set.Dots.Select(one =>
            new Entry($"{name}: adds of {one.Key}", DotsOf(one.Value), null, one.Value, $"{name}: has seen adds up to")),
        new($"{name}: has seen adds up to", DotsOf(set.Seen), SeenRule, set.Seen),
    ];

    private static IEnumerable<Entry> EntriesOf(string name, RegisterProjection? register) =>
        register is null ? [] : [new(name, $"{register.Value} at {register.Timestamp}", WriteRule)];

    /// <param name="Name">Its row.</param>
    /// <param name="Text">Its value.</param>
    /// <param name="Rule">How two of them merge; null for an element of a set, where that depends on what each side has seen.</param>
    /// <param name="Dots">The adds of an element, or the latest that a set has seen.</param>
    /// <param name="SeenName">For an element, the name of the entry that has what its set has seen.</param>
    private sealed record Entry(string Name, string Text, string? Rule, Map<NodeId, long> Dots = default, string? SeenName = null);

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        GossiperState { Replica: var replica } gossiper =>
        [
            $"its set is {replica.SetValue}",
            $"its counter is {replica.CounterValue}",
            $"its grow-only counter is {replica.GrowsValue}",
            replica.Register is { } register ? $"its register is {register.Value}" : null,
            $"knows {Counted.Of(gossiper.Known.Count, "update")}",
        ],
        _ => [],
    };
}
