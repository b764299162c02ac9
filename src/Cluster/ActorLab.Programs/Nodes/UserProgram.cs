using System.Text;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>What each node runs.</summary>
/// <param name="Path">The full path of an executable file.</param>
/// <param name="Arguments">The same for all nodes.</param>
public sealed record UserProgram(string Path, IReadOnlyList<string> Arguments)
{
    private const UnixFileMode Executable = UnixFileMode.UserExecute | UnixFileMode.GroupExecute | UnixFileMode.OtherExecute;

    /// <summary>As in Maelstrom, it is not looked up on the PATH.</summary>
    /// <exception cref="BadInput">It cannot be run.</exception>
    public static UserProgram Of(string bin, IReadOnlyList<string> arguments)
    {
        var (path, shown) = (bin.Length == 0 ? "" : System.IO.Path.GetFullPath(bin), ShellWord(bin));
        var why = Directory.Exists(path) ? $"{shown} is a folder: --bin needs the program itself."
            : !File.Exists(path) ? $"There is no program {SafeText.Shorten(path, 300)}: --bin needs its path, and does not search the PATH."
            : !OperatingSystem.IsWindows() && (File.GetUnixFileMode(path) & Executable) == 0
                ? $"{shown} is not executable: chmod +x {shown} makes it so."
            : OperatingSystem.IsWindows() ? null
            : WhyNotAScript(path, shown);
        return why is null ? new UserProgram(path, arguments) : throw new BadInput(why);
    }

    private static string ShellWord(string path) => Workbench.ShellWord.Of(SafeText.Shorten(path, 300));

    /// <summary>The system's own complaints about a script's first line name a file that is there.</summary>
    private static string? WhyNotAScript(string path, string shown)
    {
        var start = new byte[256];
        try
        {
            using var file = File.OpenRead(path);
            start = start[..file.ReadAtLeast(start, start.Length, throwOnEndOfStream: false)];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // a binary may be run without being readable
        }

        var line = Encoding.UTF8.GetString(start).Split('\n')[0];
        return line switch
        {
            _ when start.Length == 0 => $"{shown} is empty.",
            ['\uFEFF', '#', '!', ..] => $"{shown} has a byte-order mark before its #!, so the system cannot run it: save it without one.",
            ['#', '!', .., '\r'] => $"The #! line of {shown} ends as on Windows, so the system cannot run it: save it with LF line ends.",
            ['#', '!', .. var rest] when rest.Trim().Split(' ', '\t')[0] is var interpreter && !File.Exists(interpreter) =>
                $"{shown} wants to be run by {SafeText.Shorten(interpreter, 100)}, which is not there: change its first line.",
            _ => null,
        };
    }
}
