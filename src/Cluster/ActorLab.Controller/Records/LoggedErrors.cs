using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Finds the line of the nodes' logs that most likely explains an undecided run.</summary>
public static partial class LoggedErrors
{
    private const int MaxLetters = 300;

    /// <summary>The last error, after the name of its node; null if there is none.</summary>
    /// <remarks>Akka logs a lost association for every fault, so any other error is preferred.</remarks>
    public static string? LastIn(IEnumerable<LogLine> lines)
    {
        var last = lines.Where(IsError)
            .OrderBy(line => !line.Text.Contains("ssociat", StringComparison.Ordinal)).ThenBy(line => line.At).LastOrDefault();
        if (last is null)
        {
            return null;
        }

        var text = last.Text.Split('\n').Where(line => !StackFrame().IsMatch(line)).Select(line => line.Trim());
        return $"{last.Node}: {Secrets.Shorten(string.Join(' ', text), MaxLetters)}";
    }

    /// <summary>What a process merely printed has no level, so its words decide.</summary>
    private static bool IsError(LogLine line) =>
        line.Level.Length > 0 ? line.Level is "error" or "fatal" : ErrorWord().IsMatch(line.Text) && !StackFrame().IsMatch(line.Text);

    [GeneratedRegex(@"(error|exception)\b|\b(err|fatal|panic|panicked)\b|^(fail|crit):", RegexOptions.IgnoreCase)]
    private static partial Regex ErrorWord();

    [GeneratedRegex(@"^\s+at |^\s*--- End of ")]
    private static partial Regex StackFrame();
}
