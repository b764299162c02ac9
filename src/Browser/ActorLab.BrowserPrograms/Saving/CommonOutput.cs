using System.Collections;
using System.Text.RegularExpressions;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// What several runs of a process have printed in common. Each line of the first run is paired with a line of each other run. A word that
/// differs becomes a wildcard, a line that one run lacks is dropped, and two lines are ordered only if they are in every run.
/// </summary>
internal sealed partial class CommonOutput
{
    public const string Wildcard = "{*}";

    /// <summary>How many of the next unpaired lines may be the partner of a line that differs.</summary>
    private const int Candidates = 12;

    /// <summary>For each other run, the place of each line's partner; -1 if it has none.</summary>
    private readonly List<int[]> _partners;

    /// <param name="lines">Those of the first run.</param>
    /// <param name="others">Those of each other run, which may go on for longer.</param>
    public CommonOutput(List<string> lines, List<List<string>> others)
    {
        var words = lines.ConvertAll(WordsOf);
        _partners = others.ConvertAll(other => Pair(lines, words, other));
        Patterns = [.. lines.Select((line, at) => _partners.Exists(places => places[at] < 0)
            ? null
            : PatternOf(words[at], others.Select((other, run) => other[_partners[run][at]]).Where(partner => partner != line)))];

        // Among many throws of a die, every run has "threw 3" somewhere. It has moved, and looks like the lines that differ.
        var varying = Patterns.OfType<string>().Where(pattern => pattern.Contains(Wildcard, StringComparison.Ordinal)).Distinct().ToList();
        for (var at = 0; at < lines.Count; at++)
        {
            if (Patterns[at] == lines[at] && _partners.Exists(places => places[at] != at))
            {
                Patterns[at] = varying.Find(pattern => Matches(pattern, lines[at])) ?? lines[at];
            }
        }
    }

    /// <summary>For each line of the first run; null if nothing can be expected of it.</summary>
    public string?[] Patterns { get; }

    /// <summary>Lists of lines that come in this order in every run. Together they have every such order.</summary>
    /// <param name="chosen">The places of the lines to expect, in order.</param>
    public List<List<int>> Chains(List<int> chosen)
    {
        var chains = new List<List<int>>();
        var ancestors = new BitArray[chosen.Count];
        for (var later = 0; later < chosen.Count; later++)
        {
            var line = chosen[later];
            ancestors[later] = new BitArray(chosen.Count);
            for (var earlier = later - 1; earlier >= 0; earlier--)
            {
                var before = chosen[earlier];
                if (!ancestors[later][earlier] && _partners.TrueForAll(places => places[before] < places[line]))
                {
                    ancestors[later].Or(ancestors[earlier]).Set(earlier, true);
                    if (chains.Find(chain => chain[^1] == before) is not { } open)
                    {
                        chains.Add(open = [before]);
                    }

                    open.Add(line);
                }
            }

            if (!ancestors[later].HasAnySet())
            {
                chains.Add([line]);
            }
        }

        return chains;
    }

    private static string[] WordsOf(string line) => [.. Word().Matches(line).Select(word => word.Value)];

    private static bool Matches(string pattern, string line) =>
        Regex.IsMatch(line, $"^{string.Join(".*", pattern.Split(Wildcard).Select(Regex.Escape))}$");

    /// <summary>Equal lines are paired first, in their order. Each other line gets the most similar of those that are left.</summary>
    private static int[] Pair(List<string> lines, List<string[]> words, List<string> other)
    {
        var equal = other.Index().GroupBy(line => line.Item, line => line.Index)
            .ToDictionary(same => same.Key, same => new Queue<int>(same));
        var places = lines.Select(line => equal.TryGetValue(line, out var queue) && queue.TryDequeue(out var at) ? at : -1).ToArray();
        var left = Enumerable.Range(0, other.Count).Except(places).Take(places.Count(at => at < 0) + Candidates)
            .Select(at => (At: at, Words: WordsOf(other[at]))).ToList();
        for (var at = 0; at < lines.Count && left.Count > 0; at++)
        {
            if (places[at] < 0)
            {
                var best = left.Take(Candidates).MaxBy(one => Kept(words[at], one.Words).Count(isKept => isKept));
                places[at] = best.At;
                left.Remove(best);
            }
        }

        return places;
    }

    /// <returns>For each word, whether the other line has it too: in the same place, or else in their common beginning or end.</returns>
    private static bool[] Kept(string[] words, string[] other)
    {
        if (words.Length == other.Length)
        {
            return [.. words.Zip(other, string.Equals)];
        }

        var start = words.AsSpan().CommonPrefixLength(other);
        var end = words.Skip(start).Reverse().Zip(other.Skip(start).Reverse()).TakeWhile(pair => pair.First == pair.Second).Count();

        // If the other line only has more words, one of these must become the wildcard that stands for them.
        var last = Math.Min(start, words.Length - 1);
        return [.. words.Select((_, at) => at != last && (at < start || at >= words.Length - end))];
    }

    private static string? PatternOf(string[] words, IEnumerable<string> partners)
    {
        var kept = partners.Select(partner => Kept(words, WordsOf(partner))).ToList();
        var pattern = string.Concat(words.Select((word, at) => kept.TrueForAll(isKept => isKept[at]) ? word : Wildcard));
        pattern = Wildcards().Replace(pattern, Wildcard);
        return kept.Count == 0 || pattern.Any(char.IsLetterOrDigit) ? pattern : null;
    }

    /// <summary>A number with its decimals, or a time of day, is one word: if its last digit differs, the first may too.</summary>
    [GeneratedRegex(@"\w+([.:]\d\w*|,\d{3}\b)*|\s+|.")]
    private static partial Regex Word();

    [GeneratedRegex(@"\{\*\}([-/:.+ ]?\{\*\})+")]
    private static partial Regex Wildcards();
}
