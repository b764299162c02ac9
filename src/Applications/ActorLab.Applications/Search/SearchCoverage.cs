using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>What the runs of a search have reached together, and how that grew.</summary>
public sealed class SearchCoverage
{
    /// <summary>Fewer runs than this say nothing of whether more would help.</summary>
    private const int MinQuietRuns = 50;

    private static readonly (string Part, string What)[] Parts =
    [
        ("members", "states of members"), ("shards", "reactions of sharding"), ("singletons", "reactions of singletons"),
        ("messages", "kinds of message"), ("claims", "conditions of Always and Sometimes"),
    ];

    /// <summary>Each state, with the number of runs that it took.</summary>
    private readonly Dictionary<string, int> _reached = [];
    private int _runs;

    public int Count => _reached.Count;

    /// <returns>The record without its list of states.</returns>
    public TestRecord Add(TestRecord record)
    {
        _runs++;
        var claims = record.Judges.Where(judge => UnreachedClaims.IsClaim(judge) && judge.Verdict == VerdictKind.Holds);
        foreach (var state in (record.Simulation?.Reached ?? []).Concat(claims.Select(judge => $"claims: {judge.Name}")))
        {
            _reached.TryAdd(state, _runs);
        }

        return record.Simulation is { } simulation ? record with { Simulation = simulation with { Reached = null } } : record;
    }

    public string Sum() => string.Join(
        ", ",
        from one in Parts
        let count = _reached.Keys.Count(state => state.StartsWith(one.Part, StringComparison.Ordinal))
        where count > 0
        select $"{one.What} {count:N0}");

    public string Growth()
    {
        var marks = Enumerable.Range(0, 7).Select(power => (int)Math.Pow(10, power)).Where(runs => runs < _runs).Append(_runs);
        var counts = marks.Select(runs => $"{_reached.Values.Count(after => after <= runs):N0} after {Counted.Of(runs, "run")}");
        var last = _reached.Values.DefaultIfEmpty().Max();
        var quiet = _runs - last;
        return $"{string.Join(", ", counts)}. " + (quiet >= Math.Max(MinQuietRuns, last)
            ? $"The last {quiet:N0} reached nothing new: other faults or operations will find more than further runs."
            : $"Run {last:N0} still reached something new, so more runs may find more.");
    }
}
