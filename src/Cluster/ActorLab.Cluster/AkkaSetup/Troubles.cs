using System.Text.RegularExpressions;
using Serilog.Events;

namespace ActorLab.Cluster;

/// <summary>A kind of warning or error of which more came.</summary>
/// <param name="Level">Of the first one.</param>
/// <param name="Text">Of the first one.</param>
/// <param name="More">How many came since it was last told of.</param>
internal readonly record struct Repeated(LogEventLevel Level, string Text, long More);

/// <summary>
/// Tells the first warning or error of a kind from those that follow it, which are only counted: what thousands of stray
/// connections cause is one line and a number. Two are of one kind when they differ in nothing but ports, sizes and the like.
/// </summary>
internal sealed partial class Troubles
{
    private readonly Dictionary<string, Repeated> _kinds = new(StringComparer.Ordinal);

    /// <summary>Whether none of its kind was counted lately; else it is counted.</summary>
    public bool IsNew(LogEventLevel level, string source, string text)
    {
        var line = text.Split('\n', 2)[0].TrimEnd();
        var kind = Varying().Replace($"{source} {line}", "#");
        if (_kinds.TryGetValue(kind, out var known))
        {
            _kinds[kind] = known with { More = known.More + 1 };
            return false;
        }

        _kinds.Add(kind, new Repeated(level, line, 0));
        return true;
    }

    /// <summary>What came again since the last call. Kinds of which none came are forgotten: the next one is new.</summary>
    public IReadOnlyList<Repeated> Count()
    {
        var again = _kinds.Where(kind => kind.Value.More > 0).ToList();
        _kinds.Clear();
        again.ForEach(kind => _kinds.Add(kind.Key, kind.Value with { More = 0 }));
        return [.. again.Select(kind => kind.Value)];
    }

    /// <summary>Numbers of three digits and more, and what is written in hexadecimal; the names of nodes are neither.</summary>
    [GeneratedRegex("[0-9a-f]*[0-9][0-9a-f]{2,}", RegexOptions.IgnoreCase)]
    private static partial Regex Varying();
}
