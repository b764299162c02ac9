using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>What the private Redis has said about its own limits during one run, and what that means for the verdict.</summary>
internal sealed class GarnetCaveats
{
    /// <summary>How the server begins those lines: see <c>Server/Caveats.cs</c>.</summary>
    private const string Differs = "differs: ", Ran = "ran: ";

    private const string StandIn = $"Garnet {RedisProgram.GarnetVersion} stands in for Redis";

    private readonly SortedSet<string> _ran = new(StringComparer.Ordinal);
    private string? _difference;
    private long _differedAt;

    /// <param name="line">The server has printed it.</param>
    /// <param name="at">In microseconds since the Unix epoch.</param>
    public void Hear(string line, long at)
    {
        if (line.StartsWith(Differs, StringComparison.Ordinal) && _difference is null)
        {
            _difference = line[Differs.Length..];
            _differedAt = at;
        }
        else if (line.StartsWith(Ran, StringComparison.Ordinal))
        {
            _ran.Add(line[Ran.Length..]);
        }
    }

    /// <summary>After a difference, the program has taken a path that it would not take with Redis. Only earlier failures count.</summary>
    public RunResult Apply(RunResult result)
    {
        var note = _ran.Count == 0 ? "" : $" {StandIn}, and ran {string.Join(" and ", _ran)}.";
        var revised = result with { Findings = [.. result.Findings.Select(Revise)] };
        if (_difference is null)
        {
            return revised with { CutShort = result.CutShort is null ? null : result.CutShort + note };
        }

        var outcome = result.Verdict == VerdictKind.Holds ? "" : $" {result.Sentence}";
        return revised with { CutShort = $"{StandIn}, and {_difference}, so the run cannot be checked.{outcome}" };

        RunFinding Revise(RunFinding finding)
        {
            if (finding.Verdict != VerdictKind.Violated)
            {
                return finding;
            }

            // A check of the history may date its failure at the start of an operation that met the difference later.
            return _difference is null || (finding.Basis != Basis.Clients && finding.At < _differedAt - result.Began)
                ? finding with { Sentence = finding.Sentence + note }
                : finding with { Verdict = VerdictKind.Undecided, At = null };
        }
    }
}
