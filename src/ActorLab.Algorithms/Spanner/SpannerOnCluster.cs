using System.Globalization;
using System.Text.Json.Nodes;
using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Algorithms.Spanner;

/// <summary>The database as nodes run it, and its status.</summary>
internal static class SpannerOnCluster
{
    private const int MaxCells = 6;

    private static readonly ScenarioParameter Spares = SpannerScenario.Spares with { Default = 2 };
    private static readonly ScenarioParameter Keep = new("keep", "seconds for which a replaced version can still be read", 600, 1, 86_400);
    private static readonly Seq<string> Groups = [.. Enumerable.Range(0, Layout.MaxGroups).Select(Layout.NameOf)];

    public static ClusterForm Form { get; } = new(SpannerScenario.Name, SpannerScenario.Summary, Build)
    {
        FirstCommand = "spanner bank",
        Parameters = [SpannerScenario.Replicas, SpannerScenario.Ranges, Spares, Keep],
        ShapedBy = RaftSettings.Keys,
        Operations = SpannerOperations.All,
        Reads = command => command is SpannerCommand.ReadOnly,
        Answer = SpannerOperations.Answer,
        Show = TxOperations.Show,
        Inspectors = Groups.ToMap(group => group, group => (Inspector)(state => Inspect(group, (ReplicaState)state))),
        Status = new StatusForm("Each group's keys, leader, members, locks and votes.", Groups, Status),
        Membership = node => ($"spanner move each group to all nodes but {node}", "spanner move each group back"),
        CrashMoments =
        [
            new("decision", "when it leads g1, whose log has a decision that nobody else has heard of", Groups[0],
                Coordinator<Work>.DecisionPoint, AfterDisk: true),
        ],
        Test = new TestForm
        {
            Nodes = 5,
            ClockError = TimeSpan.FromMicroseconds(900),
            Promise = "It stays strictly serializable under any faults, as long as no clock is off by more than its bound of 1 ms.",
        },
        Live = new LiveForm
        {
            Legend = "A leader shows its newest values, and its locks with a dashed outline. "
                + "g1.2.7 is the seventh transaction of the second leader of g1.",
            Rows = Rows,
            Describe = SpannerFigures.LabelOf,
        },
    };

    private static Scenario Build(ScenarioRequest request)
    {
        var nodes = request.Nodes.ToSet();
        var layout = new Layout(nodes, Math.Min(Given(SpannerScenario.Replicas), nodes.Count), Given(SpannerScenario.Ranges), Given(Spares))
        {
            KeepVersions = TimeSpan.FromSeconds(Given(Keep)),
            Raft = ForTablets(RaftSettings.Read(request.Settings)),
        };
        var bank = RoleBinding.Of(new Bank(nodes) { Teller = Gateway.RoleName });
        var scenario = SpannerScenario.Of(layout);
        return scenario with
        {
            Placements = [.. scenario.Placements, .. nodes.Select(node => new Placement(new Address(node, Bank.RoleName), bank))],
            Operations = SpannerOperations.All,
        };

        int Given(ScenarioParameter parameter) => request.Parameters.FindOr(parameter.Name, parameter.Default);
    }

    /// <summary>
    /// A leader runs whole transactions between its heartbeats, and a new one aborts them, so followers are more patient than in Raft's
    /// own store. An entry holds whole pages, so the log is shorter.
    /// </summary>
    private static RaftOptions ForTablets(RaftOptions usual) => usual with
    {
        ElectionTimeoutEarliest = usual.ElectionTimeoutEarliest * 4,
        ElectionTimeoutLatest = usual.ElectionTimeoutLatest * 4,
        CompactEntries = 1_000,
        KeepEntries = 200,
    };

    private static Seq<Fact> Inspect(string group, ReplicaState state)
    {
        var voters = string.Join(" ", state.Raft.Voters);
        Seq<Fact> raft = [new("term", state.Raft.CurrentTerm), new("commit", state.Raft.CommitIndex), new("voters", voters)];
        if (state.Leader?.Tablet?.State is not { Range.Disk: var range } tablet)
        {
            return raft;
        }

        var frozen = tablet.Split is { } split ? $", frozen from {split.Key}" : "";
        return
        [
            .. raft,
            new("keys", $"{tablet.Map.KeysOf(group)?.ToString() ?? "spare"}{frozen}"),
            new("versions", range.Versions.Values.Sum(versions => versions.Count)),
            new("locks", range.Locks.Count),
            new("votes", range.Prepared.Count),
            .. TxOnCluster.InspectSessions(tablet.Coordinator),
        ];
    }

    private static void Status(OutputWriter output, Seq<RoleReport> nodes, LeaderInTerm? _)
    {
        string[] figures = ["term", "commit", "versions", "locks", "votes"];
        output.Table(
            ["group", "keys", "leader", "members", .. figures.Select(Column.Right)],
            Groups.Where(group => nodes.Any(node => node.Roles.ContainsKey(group))).Select(RowOf));
        foreach (var wait in TxWaits.In(nodes))
        {
            output.Line($"{wait.Clause}: {wait.Statement}", Tone.Warn);
        }

        foreach (var node in nodes.Where(node => node.Facts is null))
        {
            output.Line($"{node.Node}: {(node.IsRunning ? "no answer" : node.Life.Text)}", Tone.Warn);
        }

        Cell[] RowOf(string group)
        {
            var leader = nodes.Where(node => node.Roles.Find(group)?["keys"] is not null)
                .MaxBy(node => NumberOf(node.Roles[group]["term"]));
            if (leader?.Roles[group] is not { } facts)
            {
                return [Cell.Strong(group), "-", Cell.Warn("none"), "-", .. figures.Select(name => (Cell)"-")];
            }

            var numbers = figures.Select(name => (Cell)NumberOf(facts[name]));
            return [Cell.Strong(group), $"{facts["keys"]}", leader.Node, $"{facts["voters"]}".Replace(' ', ','), .. numbers];
        }
    }

    private static long NumberOf(JsonNode? fact) => long.Parse($"{fact}", CultureInfo.InvariantCulture);

    private static Seq<StateRow> Rows(object state)
    {
        if (state is not ReplicaState { Leader.Tablet.Replicated.Range: var range })
        {
            return [];
        }

        var newest = range.Versions.OrderByDescending(key => key.Value.Last.At).Take(MaxCells)
            .Select(key => new StateCell($"{key.Key} = {SafeText.Shorten(key.Value.Last.Value ?? "nil", 12)}"));
        var locks = range.Locks.Take(MaxCells).Select(held => new StateCell($"{held.Key} by {held.Value.Holder}", IsPending: true));
        return [new("keys", [.. newest, .. locks])];
    }
}
