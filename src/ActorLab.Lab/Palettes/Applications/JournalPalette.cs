using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>journal</c>: faults of an application's Akka.Persistence journal.</summary>
internal sealed class JournalPalette(NodeSurvey survey, IFaultHost host)
{
    public Palette Palette => new("journal", JournalFaultCommands.Summary,
    [
        .. new JournalFaultCommands(() => host).All,
        new Command("show", "Shows each node's writes and faults.")
        {
            Example = "journal show",
            Handler = async (c, stopped) =>
            {
                c.Table(["node", Column.Right("writes")], (await survey.Statuses(stopped).ConfigureAwait(false)).Select(one => new Cell[]
                {
                    Cell.Strong(one.Node.Name), one.Answer is { } status ? status.Journal.Commits : Cell.Dim("no answer"),
                }));
                c.Line($"faults: {string.Join("; ", host.InForce.OfJournals.Select(FaultWords.Of).DefaultIfEmpty("none"))}");
            },
        },
    ]);
}
