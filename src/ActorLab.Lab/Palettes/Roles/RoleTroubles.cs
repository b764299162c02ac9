using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// Adds to the commands of any scenario why one of its roles cannot work, such as a full disk. The role may be on another node than the
/// one that was asked, which then knows only that somebody did not answer.
/// </summary>
internal sealed class RoleTroubles(NodeSurvey survey, ScenarioBoard board)
{
    public Palette NamedIn(Palette scenario) => scenario with
    {
        Commands =
            [.. scenario.Commands.Select(command => command with { Handler = (c, stopped) => Run(scenario.Name, command, c, stopped) })],
    };

    private async Task Run(string scenario, Command command, CommandContext c, CancellationToken stopped)
    {
        try
        {
            await command.Handler!(c, stopped).ConfigureAwait(false);
        }
        catch (CommandFailed failure)
        {
            var troubles = await Of(scenario, stopped).ConfigureAwait(false);
            if (troubles.Count == 0 || troubles.Any(trouble => failure.Message.Contains(trouble, StringComparison.Ordinal)))
            {
                throw;
            }

            throw new CommandFailed($"{failure.Message} {troubles[0]}");
        }

        if (command.Name == "status")
        {
            (await Of(scenario, stopped).ConfigureAwait(false)).ForEach(trouble => c.Line(trouble, Tone.Bad));
        }
    }

    private async Task<List<string>> Of(string scenario, CancellationToken stopped) => !board.Runs(scenario) ? [] :
    [
        .. (await survey.Statuses(stopped).ConfigureAwait(false)).SelectMany(status => status.Answer?.Roles ?? [])
            .Where(role => role.Scenario == scenario).Select(role => role.Trouble).OfType<string>().Distinct(),
    ];
}
