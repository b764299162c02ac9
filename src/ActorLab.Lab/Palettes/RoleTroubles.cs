using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// Adds to the commands of any scenario why one of its roles cannot work, such as a full disk. The role may be on another node than the
/// one that was asked, which then knows only that somebody did not answer.
/// </summary>
internal static class RoleTroubles
{
    public static Palette NamedIn(Palette scenario, LabContext lab) => scenario with
    {
        Commands = [.. scenario.Commands.Select(command => command with { Handler = (c, stopped) => Run(lab, scenario.Name, command, c, stopped) })],
    };

    private static async Task Run(LabContext lab, string scenario, Command command, CommandContext c, CancellationToken stopped)
    {
        try
        {
            await command.Handler!(c, stopped).ConfigureAwait(false);
        }
        catch (CommandFailed failure)
        {
            var troubles = await Of(lab, scenario, stopped).ConfigureAwait(false);
            if (troubles.Count == 0 || troubles.Any(trouble => failure.Message.Contains(trouble, StringComparison.Ordinal)))
            {
                throw;
            }

            throw new CommandFailed($"{failure.Message} {troubles[0]}");
        }

        if (command.Name == "status")
        {
            (await Of(lab, scenario, stopped).ConfigureAwait(false)).ForEach(trouble => c.Line(trouble, Tone.Bad));
        }
    }

    private static async Task<List<string>> Of(LabContext lab, string scenario, CancellationToken stopped) => !lab.Board.Runs(scenario) ? [] :
    [
        .. (await lab.Statuses(stopped).ConfigureAwait(false)).SelectMany(status => status.Answer?.Roles ?? [])
            .Where(role => role.Scenario == scenario).Select(role => role.Trouble).OfType<string>().Distinct(),
    ];
}
