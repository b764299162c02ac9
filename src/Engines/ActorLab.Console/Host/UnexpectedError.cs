using System.Text;
using ActorLab.Core;

namespace ActorLab.Console;

/// <summary>Turns an exception that no command expects into one sentence, and keeps its stack trace in a file.</summary>
public static class UnexpectedError
{
    private const int MaxMessage = 200;
    private const int BrokenPipe = 32, WindowsBrokenPipe = unchecked((int)0x8007006D), WindowsPipeClosing = unchecked((int)0x800700E8);

    /// <param name="command">What has failed, such as <c>lab describe</c>.</param>
    /// <param name="error">What it has thrown.</param>
    /// <param name="hide">Masks secrets, because people attach the file to bug reports.</param>
    public static string Report(string command, Exception error, Func<string, string>? hide = null)
    {
        hide ??= text => text;
        var cause = error.GetBaseException();
        var message = SafeText.Shorten(hide(cause.Message).ReplaceLineEndings(" ").TrimEnd('.', ' '), MaxMessage);
        var place = Keep(hide($"{command} {typeof(UnexpectedError).Assembly.GetName().Version?.ToString(3)}\n{error}\n"));
        return $"{command} failed with an unexpected {cause.GetType().Name} ({message}), and its stack trace is in {place}";
    }

    /// <summary>Reports an exception on any other thread too, and ends the process. Only an entry point calls this.</summary>
    public static void EndProcessWith(Func<Exception, int> report) =>
        AppDomain.CurrentDomain.UnhandledException += (_, uncaught) => Environment.Exit(report((Exception)uncaught.ExceptionObject));

    /// <summary>Whether the reader of the output has left, as <c>head</c> does. That is no error, and nobody is there to be told.</summary>
    public static bool IsBrokenPipe(Exception error) => error is IOException
        && (error.HResult is BrokenPipe or WindowsBrokenPipe or WindowsPipeClosing
            || error.Message.Contains("Broken pipe", StringComparison.Ordinal));

    /// <returns>Where the text is.</returns>
    private static string Keep(string text)
    {
        if (OperatingSystem.IsBrowser())
        {
            System.Console.Error.Write(text);
            return "the browser's console.";
        }

        var path = Path.Combine(Path.GetTempPath(), $"actorlab-error-{Guid.NewGuid().ToString("N")[..12]}.txt");
        try
        {
            PrivateFile.Write(path, Encoding.UTF8.GetBytes(text));
            return path;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            System.Console.Error.Write(text);
            return $"the lines above, because no file can be written in {Path.GetTempPath()}";
        }
    }
}
