using System.Globalization;
using System.Security.Cryptography;
using ActorLab.Core;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Recognises the exceptions that correct code gets only in a browser, whose .NET lacks processes, sockets, cultures, time zones and most
/// cryptography. If one crashes the program or is logged as an error, the run is stopped without a verdict: the program is not at fault.
/// </summary>
internal static class BrowserGaps
{
    /// <returns>Whether it has stopped the run.</returns>
    public static bool StopIfCauseOf(Exception? error, string node)
    {
        for (var cause = error; cause is not null; cause = cause.InnerException)
        {
            if (IsGap(cause))
            {
                var what = $"{cause.GetType().Name}: {SafeText.Shorten(cause.Message.ReplaceLineEndings(" "), 200).TrimEnd('.')}";
                var place = ThrowSites.Of(cause)?.Line is (var file, var line) ? $", at line {line} of {file}" : "";
                CodeGuard.Stop($"{node} uses a part of .NET that a browser lacks ({what}){place}: download the program to run it");
                return true;
            }
        }

        return false;
    }

    private static bool IsGap(Exception error) => error switch
    {
        PlatformNotSupportedException or CultureNotFoundException or TimeZoneNotFoundException => true,
        DllNotFoundException or EntryPointNotFoundException or InvalidProgramException => true,
        CryptographicException => error.Message.Contains("is not a known hash algorithm", StringComparison.Ordinal),
        FileNotFoundException => error.Message.StartsWith("Could not load file or assembly", StringComparison.Ordinal),

        // These are named, so that a program without them does not load their libraries. A web application's requests are real.
        _ => error.GetType().FullName is "System.Net.Sockets.SocketException"
            || (error.GetType().FullName is "System.Net.Http.HttpRequestException" && LoadedProgram.Current is { IsWeb: false }),
    };
}
