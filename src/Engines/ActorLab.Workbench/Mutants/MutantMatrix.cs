using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>What finds a mutant out.</summary>
public enum Instrument
{
    /// <summary>The model checker.</summary>
    Checker,

    /// <summary>The simulator, from seeds, by the properties of the scenario.</summary>
    Simulator,

    /// <summary>The judge of linearizability or isolation, on the histories of the simulator.</summary>
    Judge,
}

/// <summary>What one instrument made of one mutant.</summary>
/// <param name="Property">What the mutant breaks; null where it was not caught.</param>
/// <param name="Steps">The length of the shortest story: steps of the checker, or what is left of a shrunk schedule.</param>
/// <param name="Effort">What it took, in words.</param>
/// <param name="Elapsed">Wall-clock time.</param>
/// <param name="IsShortest">Nothing can be left out of that story; false where shrinking ended before.</param>
/// <param name="Stopped">Runs that ended by an error in a role, such as a claim of its own: no instrument's catch.</param>
/// <param name="StoppedBy">What the first of them said; null where none did.</param>
public sealed record Catch(
    string? Property, int Steps, string Effort, TimeSpan Elapsed, bool IsShortest = true, int Stopped = 0, string? StoppedBy = null)
{
    /// <summary>What kept the instrument from judging all that it was to judge, as a sentence; null where it did, or caught the mutant.</summary>
    public string? Doubt { get; init; }
}

/// <summary>A row of the kill matrix.</summary>
/// <param name="Mutant">The mutant.</param>
/// <param name="Catches">By instrument; one that was not tried is missing.</param>
public sealed record MatrixRow(Mutant Mutant, IReadOnlyDictionary<Instrument, Catch> Catches)
{
    /// <summary>Nothing that was tried caught it by a property that should.</summary>
    public bool Survives => !Catches.Values.Any(one => IsAsExpected(one.Property));

    /// <summary>It survives, and an instrument did not judge all: it might have caught it.</summary>
    public bool IsUndecided => Survives && Catches.Values.Any(one => one.Doubt is not null);

    /// <summary>The verdict on the claim that the mutant is caught.</summary>
    internal VerdictKind Verdict => IsUndecided ? VerdictKind.Undecided : Survives ? VerdictKind.Violated : VerdictKind.Holds;

    /// <summary>Whether a property should catch it: one of its own, or that of the clients' histories.</summary>
    public bool IsAsExpected(string? property) =>
        property is not null && (property is Mutant.Linearizability or Mutant.Isolation || Mutant.Breaks.Contains(property));
}

/// <summary>Mutants against instruments.</summary>
public static class MutantMatrix
{
    /// <summary>So many runs that break a property are shrunk.</summary>
    private const int Stories = 3;

    /// <summary>So many seeds are looked at beyond the first such run.</summary>
    private const int MoreSeeds = 64;

    /// <summary>
    /// So many seeds are enough for an instrument that judges none of the properties that should catch a mutant: if it sees
    /// anything at all, it sees it soon, and if not, a thousand seeds take minutes to say so.
    /// </summary>
    private const int SeedsForOthers = 100;

    /// <summary>Seeds side by side: the same on every machine, for which seeds are looked at depends on it.</summary>
    private const int Batch = 16;

    /// <summary>If any catch will do, the checker lets the other instruments try once it has seen so many worlds.</summary>
    private const long WorldsAtFirst = 1_000_000;

    /// <summary>A mutant against some instruments.</summary>
    /// <param name="mutant">The mutant.</param>
    /// <param name="instruments">In the order in which they try.</param>
    /// <param name="seeds">How many the simulator may try.</param>
    /// <param name="any">Whether the first that catches it will do.</param>
    /// <param name="cancellation">Ends it.</param>
    /// <exception cref="OperationCanceledException">It was interrupted.</exception>
    public static MatrixRow Row(
        Mutant mutant, IReadOnlyList<Instrument> instruments, int seeds, bool any, CancellationToken cancellation) =>
        Row(mutant, instruments, new SeedBudget(seeds), any, cancellation);

    internal static MatrixRow Row(
        Mutant mutant, IReadOnlyList<Instrument> instruments, SeedBudget budget, bool any, CancellationToken cancellation)
    {
        var catches = new Dictionary<Instrument, Catch>();
        var isHurried = any && instruments.Count > 1;
        foreach (var instrument in instruments)
        {
            var found = instrument switch
            {
                Instrument.Checker => ByChecker(mutant, isHurried ? WorldsAtFirst : long.MaxValue, cancellation),
                Instrument.Simulator => BySimulator(mutant, budget, cancellation),
                _ => ByJudge(mutant, budget, cancellation),
            };
            if (found is not null)
            {
                catches.Add(instrument, found);
            }

            if (any && !new MatrixRow(mutant, catches).Survives)
            {
                return new MatrixRow(mutant, catches);
            }
        }

        if (isHurried && catches.GetValueOrDefault(Instrument.Checker) is { Doubt: not null })
        {
            catches[Instrument.Checker] = ByChecker(mutant, cancellation)!;
        }

        return new MatrixRow(mutant, catches);
    }

    /// <summary>Looks for a mutant by the checker; null where it has too many worlds for that.</summary>
    public static Catch? ByChecker(Mutant mutant, CancellationToken cancellation) => ByChecker(mutant, long.MaxValue, cancellation);

    private static Catch? ByChecker(Mutant mutant, long maxWorlds, CancellationToken cancellation)
    {
        if (mutant.Check is not { } setting)
        {
            return null;
        }

        var options = new CheckOptions { MaxStates = maxWorlds, Cancellation = cancellation };
        var result = Explore(mutant.Family, setting, options, mutant.Breaks);
        cancellation.ThrowIfCancellationRequested();
        var broken = result.Verdicts.FirstOrDefault(verdict => verdict.Kind == VerdictKind.Violated);
        var story = broken?.Story ?? result.Failure?.Story;
        return new Catch(
            broken?.Property.Name ?? result.Failure?.Message, story?.Steps.Count ?? 0,
            FormattableString.Invariant($"{result.Distinct:N0} states"), result.Elapsed + result.TemporalElapsed)
        {
            Doubt = broken is null && result.Failure is null ? DoubtOf(result) : null,
        };

        static string? DoubtOf(CheckResult result)
        {
            if (!result.Complete)
            {
                return $"The checker did not see all states: {result.StoppedBecause}.";
            }

            var unjudged = result.Verdicts.FirstOrDefault(verdict =>
                verdict.Kind == VerdictKind.NotJudged && (!verdict.IsUntested || result.TestedNothing));
            return unjudged is null ? null : $"The checker had nothing to check {unjudged.Property.Name} on.";
        }
    }

    /// <summary>Looks for a mutant by the simulator, with the properties of states and the promises.</summary>
    public static Catch BySimulator(Mutant mutant, int seeds, CancellationToken cancellation) =>
        BySimulator(mutant, new SeedBudget(seeds), cancellation);

    private static Catch BySimulator(Mutant mutant, SeedBudget budget, CancellationToken cancellation)
    {
        var (scenario, options) = RunsOf(mutant.Family, mutant.Simulate);
        var isExpected = mutant.Breaks.Any(name => name is not (Mutant.Linearizability or Mutant.Isolation));
        return Simulate(
            scenario, options with { Properties = Seq.ToSeq(options.Properties!.Value.Where(property => property is not Property.OfHistory)) },
            mutant.Breaks, isExpected ? budget : budget.AtMost(SeedsForOthers), cancellation);
    }

    /// <summary>Looks for a mutant by the histories of its clients alone; null where there are no clients.</summary>
    public static Catch? ByJudge(Mutant mutant, int seeds, CancellationToken cancellation) =>
        ByJudge(mutant, new SeedBudget(seeds), cancellation);

    private static Catch? ByJudge(Mutant mutant, SeedBudget budget, CancellationToken cancellation)
    {
        var (scenario, options) = RunsOf(mutant.Family, mutant.Simulate);
        var claims = options.Properties!.Value.Where(property => property is Property.OfHistory).ToList();
        return claims.Count == 0
            ? null
            : Simulate(scenario, options with { Properties = Seq.ToSeq(claims) }, [.. claims.Select(claim => claim.Name)],
                claims.Any(claim => mutant.Breaks.Contains(claim.Name)) ? budget : budget.AtMost(SeedsForOthers), cancellation);
    }

    /// <summary>A family in the runs of a setting, with its promises and its users.</summary>
    public static (Scenario Scenario, SimulationOptions Options) RunsOf(ScenarioFamily family, SimulatorSetting setting)
    {
        var arguments = new ScenarioArguments(family.Name, family.Parameters, setting.Values);
        var scenario = family.Build(arguments);
        return (scenario, family.OptionsFor(scenario, arguments, setting.Faults, setting.Time, setting.Quiet, setting.Users));
    }

    /// <summary>
    /// Seeds, on all cores, until a few break a property that should. Of those that break it first, each is shrunk, and the
    /// shortest story counts.
    /// </summary>
    private static Catch Simulate(
        Scenario scenario, SimulationOptions options, Seq<string> wanted, SeedBudget budget, CancellationToken cancellation)
    {
        var watch = Stopwatch.StartNew();
        var caught = new List<SimulationResult>();
        var others = new List<Violation>();
        var doubts = new SortedDictionary<long, string>(); // by seed
        var last = budget.Seeds;
        var shrinks = budget.ShrinkTime > TimeSpan.Zero;
        for (var first = 1; first <= last && caught.Count < (shrinks ? Stories : 1); first += Batch)
        {
            var results = new SimulationResult?[Math.Min(Batch, last - first + 1)];
            Parallel.For(0, results.Length, i => results[i] = Simulator.Run(scenario, options with { Seed = first + i }, cancellation));
            cancellation.ThrowIfCancellationRequested();
            foreach (var result in results)
            {
                if (result!.Verdicts.FirstOrDefault(verdict => verdict.Doubt is not null) is { } verdict)
                {
                    doubts.Add(result.Seed, verdict.Doubt!);
                }
            }

            foreach (var result in results.Where(result => result!.Violation is not null))
            {
                if (result!.Verdicts.Any(verdict => verdict.Kind == VerdictKind.Violated && wanted.Contains(verdict.Property)))
                {
                    caught.Add(result);
                    last = Math.Min(last, first + MoreSeeds);
                }
                else
                {
                    others.Add(result.Violation!);
                }
            }
        }

        if (!shrinks && caught is [var earliest, ..])
        {
            var broken = earliest.Verdicts.First(verdict => verdict.Kind == VerdictKind.Violated && wanted.Contains(verdict.Property));
            return new Catch(broken.Property, Steps: 0, $"seed {earliest.Seed}", watch.Elapsed, IsShortest: false);
        }

        var shrunk = caught.OrderBy(result => result.Violation!.At).Take(Stories).Select(result => Shrink(result.Seed)).ToList();
        cancellation.ThrowIfCancellationRequested();
        if (shrunk.Count > 0)
        {
            var shortest = shrunk.MinBy(Steps)!;
            return new Catch(
                shortest.Result.Violation!.Property, Steps(shortest), $"seed {shortest.Result.Seed}", watch.Elapsed, shortest.IsMinimal);
        }

        var known = (options.Properties ?? scenario.Properties).Select(property => property.Name).ToHashSet();
        var errors = others.FindAll(violation => !known.Contains(violation.Property));
        return new Catch(
            others.Find(violation => known.Contains(violation.Property))?.Property, 0, $"{budget.Seeds} runs", watch.Elapsed,
            Stopped: errors.Count, StoppedBy: errors.FirstOrDefault()?.Reason)
        {
            Doubt = doubts.Count == 0 ? null
                : $"{Counted.Of(doubts.Count, "history was", "histories were")} not fully checked, such as seed {doubts.First().Key}: {doubts.First().Value}",
        };

        // Where several are broken at once, the story is one of a property that should be.
        ShrinkResult Shrink(long seed) => Shrinker.Shrink(scenario, options with { Seed = seed, Properties = Wanted() }, new ShrinkOptions
        {
            Limit = budget.ShrinkTime,
            Threads = Environment.ProcessorCount,
            Cancellation = cancellation,
        }) ?? throw new OperationCanceledException(cancellation);

        Seq<Property> Wanted() =>
            [.. (options.Properties ?? scenario.Properties).Where(property => wanted.Contains(property.Name))];

        static int Steps(ShrinkResult story) => story.After.Operations + story.After.Faults + story.After.Messages;
    }

    /// <summary>
    /// The right one in the same worlds, as deep as the mutant was caught: it must pass where a check that can fail is to
    /// mean anything.
    /// </summary>
    /// <param name="right">The right family.</param>
    /// <param name="mutant">Its mutant.</param>
    /// <param name="depth">How many steps.</param>
    public static CheckResult RightOne(ScenarioFamily right, Mutant mutant, int depth) =>
        Explore(right, mutant.Check!, new CheckOptions { MaxDepth = depth }, mutant.Breaks);

    private static CheckResult Explore(ScenarioFamily family, CheckerSetting setting, CheckOptions options, Seq<string> properties)
    {
        var arguments = new ScenarioArguments(family.Name, family.Parameters, setting.Values);
        var scenario = setting.World.ApplyTo(HistoryJudge.ForChecker(family, arguments));

        // A mutant may also break a property that this setting leaves to the simulator.
        var simulated = family.Promises(arguments).Select(one => one.Name).Append(Mutant.Isolation)
            .Except(scenario.Properties.Select(one => one.Name));
        options = options with { Symmetry = setting.Symmetry, Properties = properties.Except(simulated).ToSet() };
        return ModelChecker.Check(scenario, options);
    }
}
