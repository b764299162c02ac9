using System.Globalization;
using System.Net;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>An election on demand.</summary>
internal sealed class ElectCommand(NodeSurvey survey, NodeClient client)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(50);

    public Command Of(LabScenario scenario, Leading leading) =>
        FormSyntax.Elect(scenario, leading) with
        {
            GoesOn = $"The election goes on: {scenario.Name} status shows its outcome.",
            Handler = async (c, stopped) =>
            {
                var node = survey.Asked(c.Node("node"));
                var before = await survey.Leader(scenario.Name, stopped).ConfigureAwait(false);
                if (before?.Node == node)
                {
                    c.Line(AnswerText.AlreadyLeads(node, before.Term));
                    return;
                }

                var reports = await survey.Reports(scenario.Name, [leading.Role], stopped).ConfigureAwait(false);
                if (before is not null && leading.WhyNot(node, reports, before.Node) is { } refusal)
                {
                    throw new BadInput(refusal);
                }

                var term = reports.Select(report => report.Facts?[leading.Term] is { } known
                    ? long.Parse(known.ToString(), CultureInfo.InvariantCulture)
                    : 0).DefaultIfEmpty().Max();
                survey.KnownLeaders.ExpectChange(scenario.Name, Limit);
                var (status, body) = await client.Ask(
                    node, HttpMethod.Post, $"{scenario.Name}/elect", new { }, NodeClient.AnswerLimit, stopped).ConfigureAwait(false);
                if (status != HttpStatusCode.OK)
                {
                    throw new CommandFailed(NodeClient.SentenceOf(body) ?? $"{node} answered {(int)status}.");
                }

                for (var deadline = DateTimeOffset.Now + Limit; DateTimeOffset.Now < deadline; await Task.Delay(Pause, stopped).ConfigureAwait(false))
                {
                    if (AnswerText.Won(node, term, await survey.Leader(scenario.Name, stopped).ConfigureAwait(false)) is { } victory)
                    {
                        c.Say(Cell.Good(victory));
                        return;
                    }
                }

                throw new CommandFailed(
                    $"{node} stood for election, and no leader of a newer term was seen within {Durations.Format(Limit)}: see {scenario.Name} status.");
            },
        };
}
