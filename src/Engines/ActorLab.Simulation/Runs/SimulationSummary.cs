using System.Text;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>A run that violated a property or failed a test's own check.</summary>
/// <param name="Seed">The run's seed.</param>
/// <param name="Reason">What went wrong, as a sentence.</param>
/// <param name="Property">The name of the violated property; null if a test's own check failed.</param>
/// <param name="At">The virtual time of the violation; null if a test's own check failed.</param>
/// <param name="Claim">The violated claim, as a sentence; null if a test's own check failed.</param>
public sealed record SimulationFailure(long Seed, string Reason, string? Property = null, TimeSpan? At = null, string? Claim = null);

/// <summary>The runs in which a judge could not decide a property.</summary>
/// <param name="Property">The name of the property.</param>
/// <param name="Runs">The number of such runs.</param>
/// <param name="Seed">The smallest of their seeds.</param>
/// <param name="Reason">Why the judge could not decide in that run, as a sentence.</param>
public sealed record SimulationDoubt(string Property, int Runs, long Seed, string Reason);

/// <summary>The combined results of many simulated runs of one scenario.</summary>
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

    /// <summary>The number of runs that ended because the scenario's assumption stopped being true.</summary>
    public int Outside { get; private set; }

    /// <summary>The total virtual time of all runs.</summary>
    public TimeSpan VirtualTime { get; private set; }

    /// <summary>The number of operations that users submitted, over all runs.</summary>
    public long Operations { get; private set; }

    /// <summary>
    /// The number of operations that got an answer, successful or not. Null if no run has a client history, as with proposers that have no
    /// clients.
    /// </summary>
    public long? Completed { get; private set; }

    public long Crashes { get; private set; }

    public long Partitions { get; private set; }

    /// <summary>The number of failed runs. Cheaper than counting <see cref="Failures"/>, which sorts them on every call.</summary>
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

    /// <summary>The failed runs, sorted by seed.</summary>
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

    /// <summary>The properties that could not be decided in some runs, sorted by name.</summary>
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

    /// <summary>The current estimate for each statistical property.</summary>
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

    /// <summary>The number of runs that reached the <see cref="Property.Sometimes"/> with this name.</summary>
    public int RunsThatReached(string property)
    {
        lock (_lock)
        {
            return _reached.GetValueOrDefault(property);
        }
    }

    /// <summary>The number of runs in which the property with this name was judged and held.</summary>
    public int RunsThatHeld(string property)
    {
        lock (_lock)
        {
            return _held.GetValueOrDefault(property);
        }
    }

    /// <summary>The number of runs that violated the property with this name, alone or together with others.</summary>
    public int RunsThatViolated(string property)
    {
        lock (_lock)
        {
            return _violated.GetValueOrDefault(property);
        }
    }

    /// <summary>Text to append to a progress line, saying how many runs reached each condition; empty if none has been reached.</summary>
    public string ReachedText()
    {
        lock (_lock)
        {
            return string.Concat(_reached.Select(pair => $"; {pair.Key} in {pair.Value}"));
        }
    }

    /// <summary>
    /// Returns a one-line summary if no run failed. Otherwise throws, with the first failure, the command that reproduces it, and its last
    /// events. This passes even if nothing was judged, so tests should use <see cref="RequireHolds"/>.
    /// </summary>
    /// <param name="reproduce">The command that reruns one seed, with <c>{seed}</c> as the placeholder.</param>
    /// <exception cref="SimulationFailedException">A run failed, or a statistical property does not hold.</exception>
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
                IDictionary<string, int>? found = verdict.Kind switch
                {
                    VerdictKind.Reached => _reached,
                    VerdictKind.Holds => _held,
                    VerdictKind.Violated => _violated,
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

/// <summary>
/// Thrown when a batch of simulated runs fails or is undecided. The message names the property and, for a failed run, how to reproduce it.
/// </summary>
public sealed class SimulationFailedException(string message) : Exception(message);
