using ActorLab.Console;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab pbm</c>. A .NET tool installs only one command, and a user's program has no <c>pbm</c> beside it.</summary>
internal static class PbmCommand
{
    public const string Name = "pbm";

    /// <summary>For the help only: the console parses its arguments itself.</summary>
    public static Command Build() => new(
        Name, "The console of a running lab, the same as the program pbm: lab pbm raft status. --data DIR names the lab by its folder.");

    /// <summary>Replaces <c>--data DIR</c> by the address and the token of the lab in that folder.</summary>
    /// <exception cref="CommandFailed">No lab runs there.</exception>
    public static string[] Addressed(string[] words)
    {
        var at = words.TakeWhile(word => word != "--").ToList().FindIndex(word => word.Split('=')[0] == "--data");
        if (at < 0)
        {
            return words;
        }

        string[] rest = [.. words[at].Split('=', 2).Skip(1), .. words[(at + 1)..]];
        if (rest is not [{ Length: > 0 } folder, .. var after])
        {
            throw new BadInput("--data needs the data folder of a running lab.");
        }

        // After the palette it may be a switch of a user's own operation.
        var isAfterPalette = words[..at].Any(word => !word.StartsWith('-'));
        if (isAfterPalette && !File.Exists(Path.Combine(folder, "lab.json")))
        {
            return words;
        }

        var lab = LabAddress.In(folder);
        return [$"127.0.0.1:{lab.Port}", $"--token-file={lab.TokenFile}", .. words[..at], .. after];
    }
}
