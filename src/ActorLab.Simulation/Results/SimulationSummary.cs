using System.Text;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>A run that broke a property, or did not pass a test's own check.</summary>
/// <param name="Seed">Of the run.</param>
/// <param name="Reason">A sentence.</param>
/// <param name="Property">The property that it broke; null where a test's own check failed.</param>
/// <param name="At">When it broke, in virtual time.</param>
/// <param name="Claim">What was broken, as a sentence.</param>
public sealed record SimulationFailure(long Seed, string Reason, string? Property = null, TimeSpan? At = null, string? Claim = null);

/// <summary>Runs in which a judge came to no end.</summary>
/// <param name="Property">What it was to judge.</param>
/// <param name="Runs">How many.</param>
/// <param name="Seed">Of one of them, the smallest.</param>
/// <param name="Reason">Why it came to none there, as a sentence.</param>
public sealed record SimulationDoubt(string Property, int Runs, long Seed, string Reason);

/// <summary>What came of many runs of one scenario.</summary>
public sealed partial class SimulationSummary(Scenario scenario, SimulationOptions options)
{
    private const int LinesExplained = 30;
    private readonly Lock _lock = new();
    private readonly List<SimulationFailure> _failures = [];
    private readonly SortedDictionary<string, int> _reached = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _held = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _violated = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, SimulationDoubt> _doubts = new(StringComparer.Ordinal);
    private readonly Tally[] _tallies =
        [.. (options.Properties ?? scenario.Properties).OfType<Property.OfRuns>().Select(claim => new Tally(claim))];

    public int Runs { get; private set; }

    public long Turns { get; private set; }

    /// <summary>Runs that ended because what the properties take for granted was no longer true.</summary>
    public int Outside { get; private set; }

    /// <summary>Of all runs together.</summary>
    public TimeSpan VirtualTime { get; private set; }

    /// <summary>Operations of users that were handed in.</summary>
    public long Operations { get; private set; }

    /// <summary>
    /// How many of them were answered, as failed or as done; null while no history has any: then the roles that took them answer
    /// nobody, such as proposers without clients.
    /// </summary>
    public long? Completed { get; private set; }

    public long Crashes { get; private set; }

    public long Partitions { get; private set; }

    /// <summary>How many runs failed; <see cref="Failures"/> puts them in order each time.</summary>
    public int Failed
    {
        get
        {
            lock (_lock)
            {
                return _failures.Count;
            }
        }
    }

    /// <summary>By seed.</summary>
    public Seq<SimulationFailure> Failures
    {
        get
        {
            lock (_lock)
            {
                return _failures.OrderBy(failure => failure.Seed).ToSeq();
            }
        }
    }

    /// <summary>What could not be judged in some of the runs, by property.</summary>
    public Seq<SimulationDoubt> Doubts
    {
        get
        {
            lock (_lock)
            {
                return _doubts.Values.ToSeq();
            }
        }
    }

    /// <summary>What the runs say of each claim about all of them.</summary>
    public Seq<Estimate> Estimates
    {
        get
        {
            lock (_lock)
            {
                return [.. _tallies.Select(tally => tally.Estimate())];
            }
        }
    }

    /// <summary>How many runs reached each <see cref="Property.Sometimes"/>.</summary>
    public int RunsThatReached(string property)
    {
        lock (_lock)
        {
            return _reached.GetValueOrDefault(property);
        }
    }

    /// <summary>In how many runs a property was judged and held.</summary>
    public int RunsThatHeld(string property)
    {
        lock (_lock)
        {
            return _held.GetValueOrDefault(property);
        }
    }

    /// <summary>In how many runs a property was broken, be it the first or beside others.</summary>
    public int RunsThatViolated(string property)
    {
        lock (_lock)
        {
            return _violated.GetValueOrDefault(property);
        }
    }

    /// <summary>How many runs reached what, for a line of progress; empty while none did.</summary>
    public string ReachedText()
    {
        lock (_lock)
        {
            return string.Concat(_reached.Select(pair => $"; {pair.Key} in {pair.Value}"));
        }
    }

    /// <summary>
    /// The runs in which all was well, as a sentence; else the first failure, how to see it again, and its end. It passes even if
    /// nothing was judged, so tests use <see cref="RequireHolds"/>.
    /// </summary>
    /// <param name="reproduce">The command that runs one seed again: <c>{seed}</c> stands for it.</param>
    /// <exception cref="SimulationFailedException">A run failed, or a claim about all of them does not hold.</exception>
    public string RequireAllWell(string reproduce)
    {
        if (_failures.Count == 0)
        {
            return Estimates.FirstOrDefault(estimate => estimate.Holds == false) is { } wrong
                ? throw new SimulationFailedException(FormattableString.Invariant(
                    $"{scenario.Name}: {wrong.Property.Name} does not hold. {wrong.Property.Claim} In {Counted.Of(wrong.Runs, "run")} it was {wrong.Observed:G3}."))
                : ToString();
        }

        var first = Failures[0];
        throw new SimulationFailedException(
            $"{scenario.Name}: {_failures.Count} of {Runs} runs failed. Seed {first.Seed}: {first.Reason}\n"
            + $"Again: {reproduce.Replace("{seed}", $"{first.Seed}", StringComparison.Ordinal)}\n"
            + $"Other seeds: {string.Join(", ", Failures.Skip(1).Take(20).Select(failure => failure.Seed))}\n"
            + $"Its last events:\n{Explain(first.Seed)}");
    }

    public override string ToString() =>
        $"{scenario.Name}: {Counted.Of(Runs, "run")}, {Counted.Of(Turns, "turn")}, {Counted.Of(Operations, "operation")}{(Completed is { } completed ? $" ({completed} answered)" : "")}, "
        + $"{Counted.Of(Crashes, "crash", "crashes")}, {Counted.Of(Partitions, "partition")}, {Counted.Of(_failures.Count, "failure")}"
        + ReachedText();

    /// <summary>A run began, and was stopped.</summary>
    internal void AddStopped()
    {
        lock (_lock)
        {
            Array.ForEach(_tallies, tally => tally.AddStopped());
        }
    }

    internal void Add(SimulationResult result, string? failure)
    {
        lock (_lock)
        {
            foreach (var tally in _tallies)
            {
                var wrong = tally.Add(result);
                failure ??= wrong;
            }

            Runs++;
            Outside += result.Ending == Ending.OutsideAssumption ? 1 : 0;
            Turns += result.Turns;
            VirtualTime += result.VirtualTime;
            Operations += result.Counts.Operations;
            if (!result.History.Operations.IsEmpty)
            {
                Completed = (Completed ?? 0) + result.History.Operations.Count(operation => operation.CompletedAt is not null);
            }

            Succeeded += result.History.Operations.Count(operation => operation.Outcome == Outcome.Ok);
            Crashes += result.Counts.Crashes;
            Partitions += result.Counts.Partitions;
            foreach (var verdict in result.Verdicts)
            {
                Doubt(verdict, result.Seed);
                IDictionary<string, int>? found = verdict.Finding switch
                {
                    Finding.Reached => _reached,
                    Finding.Held => _held,
                    Finding.Violated => _violated,
                    _ => null,
                };
                if (found is { } counts)
                {
                    counts[verdict.Property] = counts.TryGetValue(verdict.Property, out var before) ? before + 1 : 1;
                }
            }

            if (failure is not null)
            {
                _failures.Add(new SimulationFailure(result.Seed, failure, result.Violation?.Property, result.Violation?.At, result.Violation?.Reason));
            }
        }
    }

    private void Doubt(Verdict verdict, long seed)
    {
        if (verdict.Doubt is { } reason)
        {
            var known = _doubts.GetValueOrDefault(verdict.Property) ?? new SimulationDoubt(verdict.Property, 0, seed, reason);
            _doubts[verdict.Property] = (seed < known.Seed ? known with { Seed = seed, Reason = reason } : known) with { Runs = known.Runs + 1 };
        }
    }

    private string Explain(long seed)
    {
        var text = new StringBuilder();
        var trace = Simulator.Run(scenario, options with { Seed = seed, Record = true }).Trace;
        foreach (var line in trace.Skip(Math.Max(0, trace.Count - LinesExplained)))
        {
            text.AppendLine(
                $"{line.Index,8} {line.At,12} µs {line.Kind,-9} {line.Where,-12} {line.Peer,-12} {line.Text}");
        }

        return text.ToString();
    }
}

/// <summary>A run of many broke a property. The message says which, and how to see it again.</summary>
public sealed class SimulationFailedException(string message) : Exception(message);
