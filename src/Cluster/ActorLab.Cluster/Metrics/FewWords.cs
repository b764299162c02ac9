using System.Text.RegularExpressions;

namespace ActorLab.Cluster;

/// <summary>
/// Decides which text facts may be labels. Each value of a label is a series for as long as the process lives, and OpenTelemetry takes
/// 2,000 for an instrument: timestamps and hashes would crowd out the words that people ask for, such as <c>leader</c>.
/// </summary>
internal sealed partial class FewWords
{
    public const int MaxValues = 16;

    private readonly Dictionary<(string Scenario, string Role, string Fact), HashSet<string>> _seen = [];

    /// <summary>True for plain words and the names of nodes, until the fact has had more than <see cref="MaxValues"/> of them.</summary>
    public bool Admits(string scenario, string role, string fact, string value)
    {
        if (!Word().IsMatch(value))
        {
            return false;
        }

        lock (_seen)
        {
            var values = _seen.GetValueOrDefault((scenario, role, fact)) ?? (_seen[(scenario, role, fact)] = []);
            if (values.Count <= MaxValues)
            {
                values.Add(value);
            }

            return values.Count <= MaxValues;
        }
    }

    [GeneratedRegex(@"^(n[1-9]|\p{L}[\p{L} _-]{0,31})\z")]
    private static partial Regex Word();
}
