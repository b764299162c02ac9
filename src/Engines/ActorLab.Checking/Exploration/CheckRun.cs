using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>One check, from options to result.</summary>
public sealed partial class CheckRun
{
    /// <summary>Of eight nodes.</summary>
    private const int MostRenamings = 40_320;

    private readonly Func<StateSpace> _fresh;
    private readonly Func<StateSpace> _forStories;
    private readonly StateSpace _space;
    private readonly CheckOptions _options;
    private readonly bool[] _asked;
    private readonly bool _watchesEnds;
    private readonly List<string> _remarks = [];

    /// <param name="fresh">Makes the space; called again where something else must not be mixed up with the exploration.</param>
    /// <param name="options">How, and how far.</param>
    /// <param name="forStories">Makes the space in which stories are told and replayed; null if any will do.</param>
    public CheckRun(Func<StateSpace> fresh, CheckOptions options, Func<StateSpace>? forStories = null)
    {
        _fresh = fresh;
        _forStories = forStories ?? fresh;
        _space = fresh();
        _options = options;
        var known = _space.Properties.Select(property => property.Name).ToList();
        _watchesEnds = !known.Contains(DeadlockFreedom) && (options.Properties.IsEmpty || options.Properties.Contains(DeadlockFreedom));
        if (options.Properties.FirstOrDefault(name => !known.Contains(name) && name != DeadlockFreedom) is { } unknown)
        {
            throw new ArgumentException(
                $"{_space.Name} has no property '{unknown}'. It has: {(known.Count == 0 ? "none" : string.Join(", ", known))}.");
        }

        if (_space.Properties.FirstOrDefault(property => property is Property.OfRuns && options.Properties.Contains(property.Name)) is { } odds)
        {
            throw new ArgumentException(
                $"{odds.Name} says how often something happens, and the checker knows only whether it can. The simulator checks it, over many runs.");
        }

        _asked = [.. _space.Properties.Select(property => property is not Property.OfRuns
            && (options.Properties.IsEmpty || options.Properties.Contains(property.Name)))];
        if (options.Symmetry)
        {
            RefuseSymmetry();
        }
    }

    private static string DeadlockFreedom => ModelChecker.DeadlockFreedom.Name;

    private bool IsTemporal => Enumerable.Range(0, _asked.Length).Any(i => _asked[i] && _space.Properties[i] is Property.Temporal);

    public CheckResult Run()
    {
        if (_options.Symmetry || _space.HasNormalForm)
        {
            CommuteCheck.Run(_fresh(), _options.Symmetry, _options.Cancellation);
        }

        if (_space is RoleSpace { RoundsCommute: true })
        {
            RoundCheck.Sample((RoleSpace)_fresh(), _options.Cancellation);
        }

        using var explorer = new Explorer(_space, _options, keepsWorlds: IsTemporal, _watchesEnds);
        explorer.Run();
        var first = FirstStoriesOf(explorer);
        var failure = FailureOf(explorer, first);
        var clock = Stopwatch.StartNew();
        var stopped = explorer.StoppedBecause ?? (IsTemporal ? WhyNoGraph(explorer) : null);
        var temporal = IsTemporal && stopped is null && failure is null ? Temporal(explorer, ref stopped) : [];
        var temporalElapsed = clock.Elapsed;
        failure ??= _space.Recheck(_options.Recheck) is { } difference ? new Failure("", difference, null) : null;
        var verdicts = Seq.ToSeq(_space.Properties.Select((property, i) =>
            temporal.GetValueOrDefault(i) ?? VerdictOn(i, property, explorer, first)));
        verdicts = DeadlockOf(explorer, first, verdicts) is { } deadlock ? verdicts.Add(deadlock) : verdicts;
        verdicts = Weighed(verdicts, explorer);
        Remark(explorer, verdicts);
        return new CheckResult(
            explorer.Distinct, explorer.Generated, explorer.Depth, stopped is null, explorer.Elapsed, _space.Calls, verdicts, failure, stopped)
        {
            Remarks = Seq.ToSeq(_remarks),
            TemporalElapsed = temporal.Count > 0 ? temporalElapsed : TimeSpan.Zero,
            MemoryBytes = explorer.MemoryBytes,
            Waiting = explorer.Waiting,
            StoppedAtViolation = explorer.IsBroken && _options.StopAtViolation,
        };
    }

    private void RefuseSymmetry()
    {
        if (_space.Renamings == 1)
        {
            throw new ArgumentException($"{_space.Name} has no interchangeable nodes: there is no symmetry to use.");
        }

        if (_space.Renamings > MostRenamings)
        {
            throw new ArgumentException(
                $"{_space.Name} has {_space.Interchangeable} interchangeable nodes, and so more renamings than the {MostRenamings} "
                + "that can be tried at every state: use fewer nodes, or check it without symmetry.");
        }

        if (IsTemporal)
        {
            throw new ArgumentException(
                $"{_space.Name} has temporal properties to check, which is unsound under symmetry reduction: "
                + "check them without symmetry, or name the other properties only.");
        }
    }

    private FirstStories FirstStoriesOf(Explorer explorer)
    {
        var broken = Enumerable.Range(0, _asked.Length).Where(i => explorer.Decided[i] is { } decided
            && (_space.Properties[i] is Property.Always || decided.Error is not null)).ToList();
        var first = new FirstStories(
            _space, _asked, _options.Symmetry, broken, explorer.Failed is not null, explorer.Deadlock is not null && _space.ValidEnd is not null);
        first.Search(_options.Cancellation);
        return first;
    }

    private Failure? FailureOf(Explorer explorer, FirstStories first)
    {
        if (explorer.Failed is not { } failed)
        {
            return null;
        }

        var (path, label) = first.Failed ?? ([.. explorer.PathTo(failed.Parent), failed.Ordinal], failed.Label);
        var story = Tell(path);
        var last = story.Steps.IsEmpty ? story.Boots.First(boot => boot.Error is not null) : story.Steps[^1];
        var where = last.Label is null ? last.Boots.FirstOrDefault(boot => boot.Error is not null)?.Where ?? last.Where : default;
        return new Failure(
            last.Label is null ? where.ToString() : _space.LabelOf(label).Process,
            last.Error ?? last.Boots.First(boot => boot.Error is not null).Error!, story);
    }

    /// <summary>
    /// The verdict on a deadlock; null if there is none, if a violated temporal property already describes it, or if the scenario
    /// has no valid ends to compare it with.
    /// </summary>
    private Verdict? DeadlockOf(Explorer explorer, FirstStories first, Seq<Verdict> others)
    {
        if (explorer.Deadlock is not { } end || _space.ValidEnd is null)
        {
            return null;
        }

        var story = Tell(first.Deadlock ?? explorer.PathTo(end));
        return others.Any(other => other is { Kind: VerdictKind.Violated, Property: Property.Temporal } && IsBrokenAtTheEnd(other.Property, story))
            ? null
            : new Verdict(ModelChecker.DeadlockFreedom, VerdictKind.Violated, story, null);
    }

    private bool IsBrokenAtTheEnd(Property property, Story story)
    {
        var space = _forStories();
        var teller = new Storyteller(space);
        teller.Tell(story.Ordinals);
        var view = space.CreateView();
        view.Show(teller.Worlds[^1]);
        try
        {
            return !ValidEnds.Fulfilling([property])(view);
        }
        catch (Exception error) when (error is not (NotSupportedException or OutOfMemoryException))
        {
            return true; // What a world cannot be asked breaks the property, as in the search.
        }
    }

    private Verdict VerdictOn(int index, Property property, Explorer explorer, FirstStories first)
    {
        if (!_asked[index])
        {
            return new Verdict(property, VerdictKind.Skipped, null, null);
        }

        var decided = explorer.Decided[index];
        var broken = property is Property.Always || decided?.Error is not null;
        var complete = explorer.StoppedBecause is null && property is not Property.Temporal;
        var kind = (decided, complete) switch
        {
            (not null, _) => broken ? VerdictKind.Violated : VerdictKind.Reached,
            (null, true) when explorer.Distinct == 0 => VerdictKind.NotJudged,
            (null, true) => broken ? VerdictKind.Holds : VerdictKind.NeverReached,
            (null, false) => VerdictKind.Undecided,
        };
        return new Verdict(
            property, kind,
            decided is { } found ? Tell(first.Broken.GetValueOrDefault(index) ?? explorer.PathTo(found.World)) : null,
            decided?.Error);
    }

    /// <summary>Whether nothing that the invariants are about ever happens.</summary>
    private static bool IsIdle(IEnumerable<Verdict> verdicts) =>
        verdicts.Where(verdict => verdict is { Property: Property.Always, Kind: not VerdictKind.Skipped }).ToList() is { Count: > 0 } asked
        && asked.TrueForAll(verdict => verdict.Kind == VerdictKind.NotJudged);

    /// <summary>A setting that is too small shows neither that a goal is out of reach, nor that anything makes progress.</summary>
    private Seq<Verdict> Weighed(Seq<Verdict> verdicts, Explorer explorer)
    {
        verdicts = Seq.ToSeq(verdicts.Select((verdict, i) => verdict.Kind == VerdictKind.Holds && explorer.LacksEvidenceFor(i)
            ? verdict with { Kind = VerdictKind.NotJudged, IsUntested = true }
            : verdict));
        var isIdle = IsIdle(verdicts);
        var isBounded = explorer.LeavesConstraint || _space is RoleSpace { Clocks: not null };
        return Seq.ToSeq(verdicts.Select(verdict => verdict switch
        {
            { Kind: VerdictKind.NeverReached } when isIdle || isBounded => verdict with { IsInconclusive = true },
            { Kind: VerdictKind.Holds, Property: Property.Temporal { Covers: null } } when isIdle =>
                verdict with { Kind = VerdictKind.NotJudged },
            _ => verdict,
        }));
    }

    private Story Tell(List<int> path, int? loopsTo = null) =>
        Storyteller.Tell(_space, _forStories(), _options.Symmetry, path, loopsTo);
}
