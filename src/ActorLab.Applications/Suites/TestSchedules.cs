using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Draws the schedules of one test. Most races need only one piece of work to be late, so two schedules in three are the plain one with a
/// delay or two. The third follows one of the strategies.
/// </summary>
/// <param name="request">Has the first seed and the longest stall.</param>
/// <param name="test">Its name.</param>
internal sealed class TestSchedules(SuiteRequest request, string test)
{
    /// <summary>Steps of this share of a range cover it evenly, however many are taken.</summary>
    private const double GoldenRatio = 0.618_033_988_749_895;

    /// <summary>The kinds of delay, which the schedules take in turn.</summary>
    private static readonly (Opening At, bool IsStall)[] Kinds =
    [
        (Opening.Answer, false), (Opening.Answer, true), (Opening.Send, false), (Opening.Step, true), (Opening.Choice, false),
        (Opening.Send, true), (Opening.Choice, false), (Opening.Lock, false), (Opening.Step, true),
    ];

    /// <summary>Where the probes stall, in turn. A late answer is what most time limits are about.</summary>
    private static readonly Opening[] Probed = [Opening.Answer, Opening.Step, Opening.Answer, Opening.Send];

    /// <summary>First-come order, with no departure.</summary>
    public SimulationJob Plain => With(request.Seed, FirstCome.Plain);

    /// <summary>Those of the plain run. Set them before any other schedule is drawn.</summary>
    public IReadOnlyList<OpeningCount> Openings { get; set; } = [];

    public SimulationJob With(long seed, FirstCome? plan) => new(seed, request.Options) { Test = test, FirstCome = plan };

    public SimulationJob With(long seed, IEnumerable<Departure> departures) => With(seed, new FirstCome([.. departures], []));

    /// <param name="number">From 1; the plain schedule is number 0.</param>
    public SimulationJob Draw(int number)
    {
        var seed = request.Seed + number;
        if (request.Options.Strategy is not null || number % 3 == 0)
        {
            return With(seed, plan: null);
        }

        var turn = number - 1 - (number / 3);
        var (at, isStall) = Kinds[turn % Kinds.Length];
        List<Delay> delays = [Spread(at, turn / Kinds.Length, salt: turn % Kinds.Length, isStall ? request.MaxStall : TimeSpan.Zero)];
        var dice = new Dice((ulong)seed);
        if (dice.Below(3) == 0)
        {
            // Only the first may be a stall, so the machine is never slower than it was said to be.
            delays.Add(Spread(dice.Below(2) == 0 ? Opening.Send : Opening.Choice, (int)dice.Below(1 << 20), salt: 0, TimeSpan.Zero));
        }

        return With(seed, new FirstCome([], delays));
    }

    /// <summary>The plain run with one stall. Each number picks another step.</summary>
    public SimulationJob Probe(int number, TimeSpan stall) =>
        With(request.Seed, new FirstCome([], [Spread(Probed[number % Probed.Length], number / 2, salt: Kinds.Length, stall)]));

    /// <summary>Two of three lie in the test's own code, and not in the start or the end of its actor system.</summary>
    private Delay Spread(Opening at, int turn, int salt, TimeSpan stall)
    {
        var (before, after, all) = Openings[(int)at];
        if (all == 0 && at != Opening.Step)
        {
            return Spread(Opening.Step, turn, salt, stall);
        }

        var (from, to) = after > before && turn % 3 != 2 ? (before, after) : (0, all);
        var start = new Dice((ulong)(request.Seed + ((long)salt << 32))).Below(1_000) / 1_000.0;
        return new Delay(at, from + (int)((start + (turn * GoldenRatio)) % 1 * (to - from)), stall);
    }
}
