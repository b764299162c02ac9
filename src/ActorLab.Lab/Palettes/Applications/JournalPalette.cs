using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>journal</c>: faults of an application's Akka.Persistence journal.</summary>
internal sealed class JournalPalette(Supervisor supervisor, NodeSurvey survey, FaultPlans faults)
{
    public Palette Palette => new("journal", JournalSyntax.Summary,
    [
        .. JournalSyntax.All.Select(syntax => syntax.Command with { Handler = (c, stopped) => Strike(c, syntax, stopped) }),
        JournalSyntax.Heal with
        {
            Handler = async (c, stopped) =>
            {
                await faults.Change("journal heal", plan => plan with { OfJournals = [] }, stopped).ConfigureAwait(false);
                c.Line(JournalSyntax.Healed, Tone.Good);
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

    private async Task Strike(CommandContext c, JournalSyntax syntax, CancellationToken stopped)
    {
        var actions = syntax.Read(c, supervisor.Names);
        var what = string.Join("; ", actions.Select(FaultWords.Of));
        var (_, missing) = await faults.Change(what, plan => actions.Aggregate(plan, FaultsInForce.WithJournalFault), stopped)
            .ConfigureAwait(false);
        c.Line(what);
        PartitionPalette.Tell(c, missing);
    }
}
