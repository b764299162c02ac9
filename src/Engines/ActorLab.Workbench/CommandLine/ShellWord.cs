using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>Text as one word of a shell's command line, for commands that users copy from what the lab prints.</summary>
public static partial class ShellWord
{
    public static string Of(string text) => Plain().IsMatch(text) ? text : $"'{text.Replace("'", "'\\''", StringComparison.Ordinal)}'";

    [GeneratedRegex(@"^[A-Za-z0-9_@%+=:,./-]+\z")]
    private static partial Regex Plain();
}
