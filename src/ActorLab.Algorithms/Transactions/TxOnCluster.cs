using System.Text.Json.Nodes;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Transactions;

/// <summary>The store as nodes run it, and its status.</summary>
internal static class TxOnCluster
{
    private static readonly ScenarioParameter Ranges = new("ranges", "ranges that the keys are divided into", 3, 1, 8);

    public static ClusterForm Form { get; } = new(
        TxScenario.Name, TxScenario.Summary, request => TxScenario.Sharded(request.Nodes.ToSet(), request.Parameters.FindOr(Ranges.Name, Ranges.Default)))
    {
        IsSharded = true,
        BuildUnsharded = request => Unsharded(request.Nodes.ToSet(), request.Parameters.FindOr(Ranges.Name, Ranges.Default)),
        FirstCommand = "tx bank",
        Parameters = [Ranges],
        Operations = TxOperations.All,
        Answer = TxOperations.Answer,
        Show = TxOperations.Show,
        Inspectors = Map.Of<string, Inspector>((KeyRange.Kind.RegionRole, InspectRanges), (CommitPlaces.CoordinatorRole, InspectSessions)),
        Status = new StatusForm("Where the ranges live, what they hold, and who waits for whom.", [KeyRange.Kind.RegionRole, CommitPlaces.CoordinatorRole], Status),
        Live = TxLive.Form,
        CrashMoments =
        [
            new("votes", "when all ranges have voted and nothing is decided", CommitPlaces.CoordinatorRole, Coordinator<Work>.VotesPoint, AfterDisk: false),
            new("decision", "when its decision is on disk and no range has heard of it", CommitPlaces.CoordinatorRole, Coordinator<Work>.DecisionPoint, AfterDisk: true),
        ],
    };

    public static IEnumerable<(string Name, long Epoch, RangeState State)> Residents(object region) =>
        from slot in SlotsOf(region)
        where slot.Resident is not null
        select (slot.Key, slot.Owner.Epoch, slot.Resident!.State);

    public static string Doing(Session session) => session.Call switch
    {
        null => "idle",
        { Parts: [var part, ..] } => SafeText.Shorten($"{part.Statement}", 40),
        _ => TxCoordinator.CommitWait,
    };

    /// <summary>The last node has the journal that a cluster keeps in its shared database.</summary>
    private static Scenario Unsharded(Set<NodeId> nodes, int ranges)
    {
        var coordinator = RoleBinding.Of(new TxCoordinator(KeySpan.Split(ranges)));
        var scenario = new Scenario
        {
            Name = TxScenario.Name,
            Illustration = TxFigures.Illustration,
            Placements = [.. nodes.Select(node => new Placement(new Address(node, CommitPlaces.CoordinatorRole), coordinator))],
            Observers = [TxProperties.Ledger],
            Properties = TxProperties.All,
        };
        return scenario.WithEntities(KeyRange.Kind, new KeyRange(nodes), nodes.Last());
    }

    private static Seq<Fact> InspectRanges(object state) => Table("ranges", Residents(state).Select(range => new JsonObject
    {
        ["range"] = range.Name,
        ["epoch"] = range.Epoch,
        ["keys"] = range.State.Disk.Versions.Values.Count(versions => versions.Last.Value is not null),
        ["versions"] = range.State.Disk.Versions.Values.Sum(versions => versions.Count),
        ["locks"] = range.State.Disk.Locks.Count,
        ["prepared"] = range.State.Disk.Prepared.Count,
        ["waiting"] = range.State.Waiting.Count,
    })).Add(new("fenced", new JsonArray([.. SlotsOf(state).Where(slot => slot.IsFenced).Select(slot => (JsonNode)slot.Key)])));

    private static IEnumerable<Slot<RangeState, RangeDisk, TxMessage>> SlotsOf(object region) => ((RegionState<RangeState, RangeDisk, TxMessage>)region).Slots.Values;

    public static Seq<Fact> InspectSessions(object state) => Table("sessions", ((TxState)state).Sessions.Values.Select(session => new JsonObject
    {
        ["session"] = session.Name,
        ["transaction"] = $"{session.Id}",
        ["level"] = session.Level.Name(),
        ["writes"] = session.Writes.Count,
        ["doing"] = Doing(session),
        ["awaits"] = session.Call?.BlockedBy?.ToString(),
    }));

    private static Seq<Fact> Table(string name, IEnumerable<JsonObject> rows) => [new(name, new JsonArray([.. rows]))];

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? leader)
    {
        var ranges = Show(KeyRange.Kind.RegionRole, "ranges", "No range is running: each starts with its first request.");
        Show(CommitPlaces.CoordinatorRole, "sessions", "No transaction is open.");
        foreach (var wait in TxWaits.In(nodes))
        {
            output.Line($"{wait.Clause}: {wait.Statement}", Tone.Warn);
        }

        var fenced = from node in nodes from range in node.Facts?["fenced"]?.AsArray() ?? [] select (node.Node, Range: $"{range}");
        var homes = ranges.Select(one => (one.Node, Range: $"{one.Row["range"]}")).Concat(fenced);
        foreach (var copies in homes.GroupBy(one => one.Range, one => one.Node).Where(copies => copies.Count() > 1))
        {
            output.Line($"{copies.Key} lives on {string.Join(" and ", copies)}: the journal accepts only the latest epoch.", Tone.Bad);
        }

        foreach (var node in nodes.Where(node => node.Facts is null || node.Halt is not null))
        {
            output.Line($"{node.Node}: {(node.Halt is not null ? "halted" : node.IsRunning ? "no answer" : node.Life.Text)}", Tone.Warn);
        }

        List<(string Node, JsonObject Row)> Show(string role, string fact, string whenEmpty)
        {
            var rows = (from node in nodes from row in node.Roles.Find(role)?[fact]?.AsArray() ?? [] select (node.Node, Row: row.AsObject()))
                .OrderBy(one => (string?)one.Row[0], StringComparer.Ordinal).ToList();
            if (rows.Count == 0)
            {
                output.Line(whenEmpty, Tone.Dim);
                return rows;
            }

            output.Table(
                ["node", .. rows[0].Row.Select(field => NumberIn(field.Value) is null ? field.Key : Column.Right(field.Key))],
                rows.Select(one => (Cell[])[Cell.Strong(one.Node), .. one.Row.Select(field => NumberIn(field.Value) is { } number ? (Cell)number : (string?)field.Value ?? "-")]));
            return rows;
        }
    }

    private static long? NumberIn(JsonNode? value) => value is JsonValue single && single.TryGetValue<long>(out var number) ? number : null;
}
