using System.Diagnostics;
using System.Text.RegularExpressions;
using ActorLab.Controller;

namespace ActorLab.Tests.Released;

/// <summary>Commands of <c>lab</c> with all that they say, in a process of their own as a user has it.</summary>
public static partial class Said
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    /// <summary>What belongs to the released state.</summary>
    public static string Folder { get; } = Path.Combine(AppContext.BaseDirectory, "released");

    /// <returns>The exit code, and what was said, also with single blanks.</returns>
    public static Task<(int Exit, string Text, string Plain)> By(params string[] arguments) => By(OwnProgram.StartInfo(arguments));

    /// <summary>Has <c>sh</c> run a script, in which <c>"$@"</c> is the lab with these arguments.</summary>
    public static Task<(int Exit, string Text, string Plain)> ByShell(string script, params string[] arguments)
    {
        var start = OwnProgram.StartInfo(arguments);
        foreach (var word in (string[])[start.FileName, "sh", script, "-c"])
        {
            start.ArgumentList.Insert(0, word);
        }

        start.FileName = "/bin/sh";
        return By(start);
    }

    /// <inheritdoc cref="By(string[])"/>
    public static async Task<(int Exit, string Text, string Plain)> By(ProcessStartInfo start, TimeSpan? limit = null)
    {
        using var process = Process.Start(start)!;
        process.StandardInput.Close();
        var (text, error) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().WaitAsync(limit ?? Limit);
        var said = await text + await error;
        return (process.ExitCode, said, Blanks().Replace(said, " "));
    }

    [GeneratedRegex(@"\s+")]
    public static partial Regex Blanks();
}
