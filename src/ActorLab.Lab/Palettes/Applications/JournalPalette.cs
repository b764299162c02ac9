using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>journal</c>: faults of an application's Akka.Persistence journal.</summary>
internal sealed class JournalPalette(Supervisor supervisor, NodeSurvey survey, FaultPlans faults)
{
    private static readonly Parameter Nodes = Parameter.NodeList("nodes", "whose journal; that of all nodes if omitted").AsSwitch();

    public Palette Palette => new(
        "journal", "Make the application's journal slow or failing, or kill a node at a write.",
    [
        new Command("slow", "Writes are acknowledged later.")
        {
            Parameters = [Parameter.Duration("by", "the delay").Between(TimeSpan.FromMilliseconds(1), LinkRule.LongestDelay), Nodes],
            Example = "journal slow 500ms",
            Handler = (c, stopped) => Strike(c, node => new FaultAction.Journal(node, c.Duration("by")), stopped),
        },
        new Command("fail", "Writes and recoveries fail, as if the database were away.")
        {
            Parameters = [Nodes],
            Example = "journal fail --nodes n1",
            Handler = (c, stopped) => Strike(c, node => new FaultAction.Journal(node, Fails: true), stopped),
        },
        new Command("kill", "Kills nodes at their next write, before it is stored.")
        {
            Parameters =
            [
                Parameter.NodeList("nodes", "one or more nodes"),
                Parameter.Flag("stored", "store it first, but do not acknowledge it"),
            ],
            Example = "journal kill n2",
            Handler = (c, stopped) => Strike(c, node => new FaultAction.CrashAtWrite(node, c.Flag("stored")), stopped),
        },
        new Command("heal", "Ends all faults of journals.")
        {
            Example = "journal heal",
            Handler = async (c, stopped) =>
            {
                await faults.Change("journal heal", plan => plan with { OfJournals = [] }, stopped).ConfigureAwait(false);
                c.Line("all journals are healthy", Tone.Good);
            },
        },
        new Command("show", "Shows each node's writes and faults.")
        {
            Example = "journal show",
            Handler = async (c, stopped) =>
            {
                c.Table(["node", Column.Right("writes")], (await survey.Statuses(stopped).ConfigureAwait(false)).Select(one => new Cell[]
                {
                    Cell.Strong(one.Node.Name), one.Answer is { } status ? status.Journal.Commits : Cell.Dim("no answer"),
                }));
                c.Line($"faults: {string.Join("; ", faults.Current.OfJournals.Select(FaultWords.Of).DefaultIfEmpty("none"))}");
            },
        },
    ]);

    private async Task Strike(CommandContext c, Func<NodeId, FaultAction> faultOf, CancellationToken stopped)
    {
        var actions = (c.Has("nodes") ? c.Nodes("nodes") : supervisor.Names).Select(node => faultOf(new NodeId(node))).ToList();
        var what = string.Join("; ", actions.Select(FaultWords.Of));
        var (_, missing) = await faults.Change(what, plan => actions.Aggregate(plan, FaultsInForce.WithJournalFault), stopped)
            .ConfigureAwait(false);
        c.Line(what);
        PartitionPalette.Tell(c, missing);
    }
}
