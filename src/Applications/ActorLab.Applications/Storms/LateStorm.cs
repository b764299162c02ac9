using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// A storm that begins in the middle of a played run, in the tab or on the simulated machine. It is one console command, so a failure
/// that "Find a bug" has found is an ordinary branch of the run.
/// </summary>
/// <param name="Seed">Draws the faults.</param>
/// <param name="Skip">So many of the first faults are left out.</param>
/// <param name="Until">The faults after this one are left out, and so is their time.</param>
public sealed record LateStorm(long Seed, int Skip, int Until)
{
    public const string Name = "client storm";

    private const int MaxFaults = 1_000;

    public static Command Syntax => FaultSyntax.Of(
        $"{Name} 7", "Goes on under the random faults and thread schedules of a seed, and then finishes.",
        Parameter.Integer("seed", "the same one gives the same run").Between(0, int.MaxValue),
        Parameter.Integer("skip", "leave out so many of its first faults").Between(0, MaxFaults).AsSwitch(),
        Parameter.Integer("until", "leave out the faults after this one").Between(0, MaxFaults).AsSwitch());

    public static LateStorm In(CommandContext c) =>
        new(c.Integer("seed"), (int)(c.IntegerOrNull("skip") ?? 0), (int)(c.IntegerOrNull("until") ?? MaxFaults));

    /// <summary>Finds the first fault after which a failure shows, and then the last one at which the storm can begin.</summary>
    /// <param name="whole">The command of a storm that fails.</param>
    /// <param name="fails">Tries a command. It ends the shrinking with an <see cref="OperationCanceledException"/>.</param>
    /// <returns>The shortest command that was seen to fail.</returns>
    public static string Shrink(string whole, Func<string, bool> fails)
    {
        var shortest = whole;
        try
        {
            // With all of its faults it is the run that has failed.
            var until = 0;
            while (!Try($"{whole} --until {until}"))
            {
                until++;
            }

            var skip = until - 1;
            while (skip > 0 && !Try($"{whole} --skip {skip} --until {until}"))
            {
                skip--;
            }
        }
        catch (OperationCanceledException)
        {
            // The shortest so far has failed too.
        }

        return shortest;

        bool Try(string line)
        {
            var hasFailed = fails(line);
            if (hasFailed)
            {
                shortest = line;
            }

            return hasFailed;
        }
    }

    /// <summary>Strikes its faults, and ends when their time is over.</summary>
    /// <param name="faults">The kinds that the host has, as <c>--faults</c> names them.</param>
    /// <param name="application">What they strike.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="strike">Applies a fault or its repair.</param>
    public async Task Play(string faults, Application application, TimeSpan patience, Action<FaultAction> strike)
    {
        var time = StormGenerator.UsualTime(patience) / 2;
        var kinds = FaultList.Parse(faults, FaultHosts.SimulatedApplication);
        var drawn = StormGenerator.Draw(kinds, application, Seed, time, patience, rate: 1);
        var plan = StormGenerator.OneAtATime(drawn.Plan, patience);
        var all = FaultSpans.FaultsOf(plan);
        var now = TimeSpan.Zero;
        foreach (var (at, action) in FaultSpans.Keeping(plan, [.. all.Take(Until).Skip(Skip)]).Schedule)
        {
            await WaitUntil(at).ConfigureAwait(false);
            strike(action);
        }

        await WaitUntil(Until < all.Count ? all[Until].At : time).ConfigureAwait(false);

        async Task WaitUntil(TimeSpan at)
        {
            if (at > now)
            {
                await Task.Delay(at - now).ConfigureAwait(false);
                now = at;
            }
        }
    }
}
