using System.CommandLine;
using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>
/// <c>lab experiment resolver</c>. Each strategy meets each cut in a fresh cluster of five, in which n1 is the oldest member.
/// </summary>
internal sealed class ResolverExperiment : IExperiment
{
    private const int Nodes = 5;
    private const string All = "all";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(200);
    private static readonly string[] Strategies = ["keep-majority", "static-quorum", "keep-oldest", "down-all"];
    private static readonly Set<NodeId> Ids = NodeId.Range(Nodes).ToSet();

    private static readonly OrderedDictionary<string, (string Shown, Set<Link> Links)> Cuts = new()
    {
        ["minority"] = Split("n1,n2|n3,n4,n5"),
        ["three-parts"] = Split("n1,n2|n3,n4|n5"),
        ["one-link"] = ("only n4 from n5", [Link.Parse("n4>n5"), Link.Parse("n5>n4")]),
    };

    private readonly Option<string> _strategy = Switches.Choice("--strategy", "Which strategy", All, [All, .. Strategies]);
    private readonly Option<string> _cut = Switches.Choice("--cut", "Which partition", All, [All, .. Cuts.Keys]);

    public string Name => "resolver";

    public string Question => "Which nodes survive a partition under each strategy of Akka's split-brain resolver?";

    public IEnumerable<Option> Options => [_strategy, _cut];

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        List<string> Chosen(Option<string> option, IEnumerable<string> all) =>
            [.. all.Where(name => given.GetRequiredValue(option) is var wanted && (wanted == All || wanted == name))];
        var (cuts, results) = (Chosen(_cut, Cuts.Keys), new List<Result>());
        foreach (var (strategy, cut) in Chosen(_strategy, Strategies).SelectMany(_ => cuts, (strategy, cut) => (strategy, cut)))
        {
            output.Progress($"{strategy} under the partition {Cuts[cut].Shown}");
            results.Add(await Measure(strategy, cut, start, stopped).ConfigureAwait(false));
        }

        output.Table(
            ["survivors", .. cuts.Select(cut => (Column)$"cut {Cuts[cut].Shown}")],
            results.GroupBy(one => one.Strategy).Select(IReadOnlyList<Cell> (row) => [Cell.Strong(row.Key), .. row.Select(CellOf)]));
        output.Line(
            "n1 is the oldest member, and the static quorum is 3. The time runs from the partition until the cluster has settled.",
            Tone.Dim);
        return new Findings(new { results }, []);
    }

    private static Cell CellOf(Result result) => result.Survivors.Count == 0
        ? Cell.Bad($"none, {result.Seconds:0} s")
        : Cell.Good($"{string.Join(',', result.Survivors)}, {result.Seconds:0} s");

    private static (string, Set<Link>) Split(string groups) =>
        (groups, Partition.Split(Ids, [.. groups.Split('|').Select(group => group.Split(',').Select(node => new NodeId(node)).ToSet())]));

    private static async Task<Result> Measure(string strategy, string cut, StartLab start, CancellationToken stopped)
    {
        var settings = new Dictionary<string, string>
        {
            [Cluster.ShardingSetup.Setting] = "on",
            ["akka.cluster.split-brain-resolver.active-strategy"] = strategy,
            ["akka.cluster.split-brain-resolver.static-quorum.quorum-size"] = "3",
        };
        var options = new UpOptions { Shape = new LabShape(Nodes, "memory"), Run = [], Settings = settings, HasBriefNodes = true };
        await using var lab = await start(options, _ => { }, stopped).ConfigureAwait(false);
        await Settled(lab.Parts.Survey, running => running == Nodes, stopped).ConfigureAwait(false);
        await lab.Parts.Faults.Cut(cut, _ => Cuts[cut].Links, stopped).ConfigureAwait(false);
        var watch = Stopwatch.StartNew();
        await Settled(lab.Parts.Survey, running => running < Nodes, stopped).ConfigureAwait(false);
        return new Result(strategy, cut, lab.Parts.Survey.Running, Math.Round(watch.Elapsed.TotalSeconds, 1));
    }

    /// <summary>Waits until every running node sees just the running nodes, as up and reachable.</summary>
    private static async Task Settled(NodeSurvey survey, Predicate<int> isEnough, CancellationToken stopped)
    {
        for (var watch = Stopwatch.StartNew(); watch.Elapsed < Limit; await Task.Delay(Poll, stopped).ConfigureAwait(false))
        {
            var running = (await survey.Statuses(stopped).ConfigureAwait(false))
                .Where(one => one.Node.Life == NodeLife.Running).ToList();
            if (isEnough(running.Count) && running.TrueForAll(one => one.Answer?.Members is { } members
                && members.All(member => member is { Status: "Up", Reachable: true })
                && members.Select(member => member.Node).SequenceEqual(running.Select(other => other.Node.Name))))
            {
                return;
            }
        }

        throw new CommandFailed($"The cluster did not settle within {Durations.Format(Limit)}: try again when this machine is less busy.");
    }

    private sealed record Result(string Strategy, string Cut, IReadOnlyList<string> Survivors, double Seconds);
}
