using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What the live page shows of an application: each node's view of the members, what lives where, and what moved.</summary>
internal sealed class AppFrame(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, AppNodes app, LiveApp users, LiveLab live) : FrameSource
{
    private const int MaxCells = 40;
    private const int MaxNews = 30;
    private const string Singletons = "singletons";

    private readonly Dictionary<string, (NodeStatus Status, Agent.Placement Placement)> _seen = [];
    private readonly Dictionary<string, Task<(NodeStatus, Agent.Placement)>> _asked = [];
    private readonly Dictionary<(string Kind, string Name), string> _homes = [];
    private readonly Queue<(long At, string Text)> _moves = new();

    public override Func<Task<bool>> OwnLoad => users.Operate;

    /// <summary>One question to a node at a time, so a slow one holds up no frame.</summary>
    public override IEnumerable<Task> Ask(CancellationToken stopped)
    {
        foreach (var node in survey.Running.Where(node => !_asked.ContainsKey(node)))
        {
            _asked[node] = AskOne(node);
        }

        return [.. _asked.Values];

        async Task<(NodeStatus, Agent.Placement)> AskOne(string node) => (
            await client.Status(node, stopped).ConfigureAwait(false),
            await client.Read<Agent.Placement>(node, "akka/placement", stopped).ConfigureAwait(false));
    }

    public override Frame Complete(Frame frame, IReadOnlyList<NodeWatch> nodes, OutputWriter news) =>
        frame with { Scenarios = [Next(frame.Now, news)], Bands = [.. frame.Bands, .. Starvations()], IsApplication = true };

    public override Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped) =>
        throw new CommandFailed("The lab cannot read the state of an application's actors.");

    public override Task<Picture> Draw(ScenarioPlan plan, string? property, CancellationToken stopped) =>
        throw new CommandFailed("An application has no diagram.");

    private IEnumerable<FaultBand> Starvations() =>
        from node in supervisor.Nodes
        where node.StarvedSince is not null
        select new FaultBand(node.StarvedSince!.Value, null, $"{node.Name} starved");

    private ScenarioFrame Next(long now, OutputWriter news)
    {
        var arrivals = Collect(now);
        var lines = app.Reports.Decisions.Select(one => (one.At, Text: Cell.Warn($"{one.Sentence}.")))
            .Concat(_moves.Select(one => (one.At, Text: (Cell)one.Text))).OrderByDescending(one => one.At).Take(MaxNews).ToList();
        news.Line("Decisions and moves", Tone.Strong);
        app.Reports.Warnings.ToList().ForEach(warning => news.Line(warning, Tone.Warn));
        lines.ForEach(line => news.Line(
            Cell.Dim($"{DateTimeOffset.UnixEpoch.AddMicroseconds(line.At).ToLocalTime():HH:mm:ss}  "), line.Text));
        if (lines.Count == 0)
        {
            news.Line("None yet. Cut a node off, and wait for the resolver.", Tone.Dim);
        }

        return new ScenarioFrame(
            app.Application.Name, new Dictionary<string, int>(), "The members as each node sees them, and what lives on it.",
            "A dashed member is unreachable from that node. A shard shows its number of entities in brackets.",
            HasLeaders: false,
            [.. supervisor.Names.Where(_seen.ContainsKey).Select(node => PartOf(node, arrivals[node]))],
            [.. users.Verdicts().Select(verdict => verdict.ToFrame())])
        {
            SuggestedRate = users.CanLoad ? LiveApp.UsualRate : null,
            Load = live.Loads.Of(users.Plan.Name),
            Operations = users.Read(requests => requests.Last),
            Periods = users.Read(requests => requests.Periods),
        };
    }

    private static IEnumerable<(string Kind, string Name)> ResidentsOf(Agent.Placement placement) => placement.Singletons
        .Select(path => (Singletons, path.Split('/')[^1]))
        .Concat(placement.Regions.SelectMany(region => region.Shards, (region, shard) => ($"shards of {region.Name}", shard.Id)));

    /// <returns>What has come to each node since the last frame.</returns>
    private ILookup<string, string> Collect(long now)
    {
        var moved = new List<(string Kind, string Name, string From, string To)>();
        foreach (var (node, asked) in _asked.Where(one => one.Value.IsCompleted).ToList())
        {
            _asked.Remove(node);
            if (!asked.IsCompletedSuccessfully)
            {
                continue;
            }

            var before = _seen.TryGetValue(node, out var last) ? ResidentsOf(last.Placement) : [];
            foreach (var resident in ResidentsOf((_seen[node] = asked.Result).Placement).Except(before))
            {
                if (_homes.TryGetValue(resident, out var from) && from != node)
                {
                    moved.Add((resident.Kind, resident.Name, from, node));
                }

                _homes[resident] = node;
            }
        }

        foreach (var same in moved.GroupBy(one => (one.Kind, one.From, one.To), one => one.Name))
        {
            _moves.Enqueue((now, $"{same.Key.From} → {same.Key.To}, {same.Key.Kind}: {SafeText.Shorten(string.Join(", ", same), 100)}"));
            if (_moves.Count > MaxNews)
            {
                _moves.Dequeue();
            }
        }

        return moved.ToLookup(one => one.To, one => one.Kind);
    }

    private PartFrame PartOf(string node, IEnumerable<string> arrivals)
    {
        var (status, placement) = _seen[node];
        static RowFrame Row(string name, IEnumerable<StateCell> cells, bool shouldAgree = false) => new(
            name, [.. cells.Take(MaxCells)], null, cells.Count() > MaxCells ? $"and {cells.Count() - MaxCells} more" : null, shouldAgree);
        var members = status.Members.Select(one => new StateCell(
            one.Node + (one.Status != "Up" ? $" {one.Status.ToLowerInvariant()}" : one.Reachable ? "" : " ?"),
            null, !one.Reachable, one.Address));
        var standing = status.Members.Count == 0 ? "no member" : status.Leader == node ? "leader" : status.ClusterStatus.ToLowerInvariant();
        return new PartFrame(
            node, standing, null, null,
            [
                Row("members", members, shouldAgree: true),
                Row(Singletons, placement.Singletons.Select(path => new StateCell(path.Split('/')[^1], 0, Detail: path))),
                .. placement.Regions.Where(region => !region.Name.EndsWith("Proxy", StringComparison.Ordinal)).Select(region => Row(
                    $"shards of {region.Name}",
                    region.Shards.OrderBy(shard => (shard.Id.Length, shard.Id))
                        .Select(shard => new StateCell($"#{shard.Id} ({shard.Entities})", shard.Id.Sum(letter => letter))))),
            ])
        {
            Highlights = [.. arrivals.Select(kind => new Highlight(HighlightKind.Decision, $"gets {kind.Split(' ')[0]}")).Distinct()],
        };
    }
}
