using System.CommandLine;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Controller;

/// <param name="Port">The port on which to serve the playground.</param>
/// <param name="Folder">A new or empty folder to write it to instead.</param>
public sealed record PlayRequest(int Port, string? Folder);

/// <summary>The switches of <c>lab play</c>, which the program that makes the playground takes too.</summary>
public static class PlayCommand
{
    /// <summary>A browser keeps a reader's code by the address of the page, so the port is the same each time.</summary>
    private const int UsualPort = 9140;

    private static readonly Option<int> Port = Switches.Number(
        "--port", "The port on this machine's loopback; 0 for any free one", UsualPort, 0, ushort.MaxValue);

    private static readonly Option<string?> Out = new("--out")
    {
        Description = "Copy the site to this folder, which must be new or empty, instead of serving it",
        HelpName = "FOLDER",
    };

    /// <param name="play">Serves or writes the playground.</param>
    /// <param name="playOther">Is asked first, with the port if one is given. It returns null to leave it to the playground.</param>
    public static Command Build(Func<PlayRequest, Task<int>> play, Func<ParseResult, int?, Task<int>?>? playOther = null)
    {
        var command = new Command("play", "Serve the playground, in which every algorithm runs in your browser, until Ctrl-C.");
        command.AddAll([Port, Out]);
        command.SetAction(parsed =>
        {
            var folder = parsed.GetValue(Out);
            if (folder is not null && parsed.CommandResult.Tokens.Count > 0)
            {
                throw new BadInput("--out copies the playground, which runs no project: leave out one of the two.");
            }

            if (playOther?.Invoke(parsed, parsed.IsGiven(Port) ? parsed.GetRequiredValue(Port) : null) is { } other)
            {
                return other;
            }

            if (folder == "" || File.Exists(folder) || (Directory.Exists(folder) && Directory.EnumerateFileSystemEntries(folder).Any()))
            {
                throw new BadInput($"--out needs a new or empty folder, and \"{SafeText.Shorten(folder, 200)}\" is not one.");
            }

            return play(new PlayRequest(parsed.GetRequiredValue(Port), folder));
        });
        return command;
    }
}
