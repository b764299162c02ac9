using System.Numerics;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Draws the schedules of one test. Most races need only one piece of work to be late, so two schedules in three are the plain one with a
/// delay or two. The third follows one of the strategies.
/// </summary>
/// <param name="request">Has the seed of the plain run, and the longest stall.</param>
/// <param name="test">Its name.</param>
internal sealed class TestSchedules(SuiteRequest request, string test)
{
    /// <summary>Steps of this share of a range cover it evenly, however many are taken.</summary>
    private const double GoldenRatio = 0.618_033_988_749_895;

    /// <summary>A second delay may undo the first, so each kind is tried alone this often first.</summary>
    private const int SingleRounds = 6;

    /// <summary>For this many schedules, a stable test gets one more with a long stall at any step.</summary>
    private const int RunsPerSample = 5;

    /// <summary>More than a tick of Akka's scheduler, by which its timers are late.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(15);

    /// <summary>The kinds of delay, which the schedules take in turn.</summary>
    private static readonly (SchedulingPoint At, bool IsStall)[] Kinds =
    [
        (SchedulingPoint.Answer, false), (SchedulingPoint.Answer, true), (SchedulingPoint.Send, false), (SchedulingPoint.Lock, false),
        (SchedulingPoint.Choice, false), (SchedulingPoint.Step, true), (SchedulingPoint.Send, true),
    ];

    /// <summary>Where the probes stall, in turn, beside the time limits.</summary>
    private static readonly SchedulingPoint[] Probed = [SchedulingPoint.Answer, SchedulingPoint.Step, SchedulingPoint.Send];

    private TestOutcome _plain = null!;
    private (SchedulingPoint At, bool IsStall)[] _kinds = [];

    /// <summary>First-come order, with no departure.</summary>
    public TestJob Plain => With(request.PlainSeed, FirstCome.Plain);

    private TimeSpan MaxStall => request.Schedules.MaxStall;

    /// <summary>The other schedules are drawn from what the plain run has shown.</summary>
    public void Follow(TestOutcome plain)
    {
        _plain = plain;
        _kinds = [.. Kinds.Where(kind => Has(kind.At) && (!kind.IsStall || MaxStall > TimeSpan.Zero))];
    }

    public TestJob With(long seed, IEnumerable<Departure> departures) => With(seed, new FirstCome([.. departures], []));

    /// <summary>The schedule of a seed. Call <see cref="Follow"/> first.</summary>
    public TestJob Draw(long seed)
    {
        if (seed == request.PlainSeed)
        {
            return Plain;
        }

        var number = (int)((ulong)(seed - request.PlainSeed) % int.MaxValue);
        if (request.Schedules.Strategy is not null || number % 3 == 0 || _kinds.Length == 0)
        {
            return With(seed, plan: null);
        }

        var (round, turn) = Math.DivRem(number - 1 - (number / 3), _kinds.Length);
        var (at, isStall) = _kinds[turn];
        List<Delay> delays = [Spread(at, round, salt: turn, isStall ? MaxStall : TimeSpan.Zero)];
        var dice = new Dice((ulong)seed);
        if (round >= SingleRounds && dice.Below(3) == 0)
        {
            // Only the first may be a stall, so the machine is never slower than it was said to be.
            delays.Add(Spread(_kinds[dice.Below(_kinds.Length)].At, (int)dice.Below(1 << 20), salt: 0, TimeSpan.Zero));
        }

        return With(seed, new FirstCome([], delays));
    }

    /// <summary>Whether <see cref="Probes"/> for this many runs stall all the work that the user's sleeps and limits wait for.</summary>
    public bool CoversLimits(int runs) => _plain.UsersLimits.Count <= runs;

    /// <summary>The stalls that a test gets once it has passed its schedules. Each has the longest time that makes sense for it.</summary>
    public IEnumerable<Delay> Probes(int runs)
    {
        var targets = _plain.UsersLimits.Take(runs).ToList();

        // Work that is only just too late may break a test that a longer stall does not, such as one that then expects no message.
        var justLate = targets.Where(one => one.Left is not null)
            .Select(one => new Delay(SchedulingPoint.Pause, one.Step, one.Left!.Value + Margin));
        return justLate
            .Concat(targets.Select(one => new Delay(SchedulingPoint.Pause, one.Step, TimeSpan.MaxValue)))
            .Concat(Enumerable.Range(0, runs / RunsPerSample).Select(Sample));
    }

    /// <summary>The plain run with one stall.</summary>
    public TestJob With(Delay probe) => With(request.PlainSeed, new FirstCome([], [probe]));

    /// <summary>Every other one comes just after a library has set a time limit, the shortest first.</summary>
    private Delay Sample(int number)
    {
        var limits = _plain.LibraryLimits;
        if (number % 2 == 1 && number / 2 < limits.Count)
        {
            return new(SchedulingPoint.Pause, limits[number / 2].Step, TimeSpan.MaxValue);
        }

        SchedulingPoint[] kinds = [.. Probed.Where(at => at == SchedulingPoint.Step || Has(at))];
        var (round, turn) = Math.DivRem(number - Math.Min(limits.Count, number / 2), kinds.Length);
        return Spread(kinds[turn], round, salt: Kinds.Length, TimeSpan.MaxValue);
    }

    /// <summary>Whether the plain run had such a point. One that did not reach its end has counted none.</summary>
    private bool Has(SchedulingPoint point) => _plain.Points.ElementAtOrDefault((int)point)?.All > 0;

    private TestJob With(long seed, FirstCome? plan) =>
        new(seed, test, request.Schedules.SchedulingOf(seed) with { FirstCome = plan });

    /// <summary>Two of three lie in the test's own code, and not in the start or the end of its actor system.</summary>
    private Delay Spread(SchedulingPoint at, int round, int salt, TimeSpan stall)
    {
        var (before, after, all) = _plain.Points[(int)at];
        var hasBody = after > before && after - before < all;
        var (from, to, turn) = !hasBody ? (0, all, round)
            : round % 3 == 2 ? (0, all, round / 3)
            : (before, after, round - (round / 3));
        var count = Math.Max(1, to - from);

        // A stride without a common divisor comes to every point once, before it comes to any again.
        var stride = (int)Math.Ceiling(count * GoldenRatio);
        while (BigInteger.GreatestCommonDivisor(stride, count) > 1)
        {
            stride++;
        }

        var start = new Dice((ulong)(request.PlainSeed + ((long)salt << 32))).Below(count);
        return new Delay(at, from + (int)((start + ((long)turn * stride)) % count), stall);
    }
}
