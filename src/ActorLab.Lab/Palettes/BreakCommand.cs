using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>live break</c>: runs one of the <see cref="LiveMutants"/>.</summary>
internal static class BreakCommand
{
    private const int MinNodes = 3;
    private const int Rate = 10;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Starts one with empty disks, and provokes it until a property breaks. It keeps running afterwards.</summary>
    public static async Task Break(LabContext lab, string name, CommandContext c, CancellationToken stopped)
    {
        var (_, recipe, scenario) = LiveMutants.All.First(one => one.Name == name);
        if (lab.Ids.Count < MinNodes || lab.Running.Count < lab.Ids.Count)
        {
            throw new CommandFailed($"A mutant needs a lab of at least {MinNodes} nodes, all running; here {lab.Running.Count} of {lab.Ids.Count} run.");
        }

        if (lab.Board.Runs(scenario.Name))
        {
            lab.Board.Stop(scenario.Name);
        }

        try
        {
            await SetRules(lab, scenario.Name, recipe.Rules, stopped).ConfigureAwait(false);
            await ScenarioPalette.Start(lab, scenario.Name, new Dictionary<string, int>(), fresh: true, c, stopped).ConfigureAwait(false);
            c.Progress("waiting for a property to break");
            var broken = await Provoke(lab, scenario, lab.Board.PlanOf(scenario.Name), stopped).ConfigureAwait(false);
            c.Line(Cell.Bad($"{broken.Name} is broken. "), broken.Sentence);
        }
        finally
        {
            await SetRules(lab, scenario.Name, [], CancellationToken.None).ConfigureAwait(false);
        }
    }

    private static async Task<LiveVerdict> Provoke(LabContext lab, LabScenario scenario, ScenarioPlan plan, CancellationToken stopped)
    {
        try
        {
            SetLoad(Rate);
            for (var deadline = DateTimeOffset.Now + Limit; DateTimeOffset.Now < deadline; await Task.Delay(Pause, stopped).ConfigureAwait(false))
            {
                lab.Board.RequireRunning(plan.Name);
                await lab.Live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
                if (lab.Live.Judge.Find(plan)?.Verdicts(0, null).FirstOrDefault(verdict => verdict.Verdict == RunVerdict.Broken) is { } broken)
                {
                    return broken;
                }
            }

            throw new CommandFailed($"No property of {plan.Name} broke within {Durations.Format(Limit)}: heal all links and try again.");
        }
        finally
        {
            SetLoad(0);
        }

        void SetLoad(int rate)
        {
            if (lab.Live.Loads.CanLoad(plan))
            {
                LivePalette.SetLoad(lab, plan, rate);
            }
        }
    }

    private static Task SetRules(LabContext lab, string scenario, Seq<LinkRule> rules, CancellationToken stopped) => lab.Faults.Change(
        $"rules for {scenario}",
        plan => plan with
        {
            Links =
            [
                .. plan.Links.Where(rule => rule.Scenario != scenario),
                .. rules.Select(rule => rule with { Id = lab.Faults.NextRule(plan), Scenario = scenario }),
            ],
        },
        stopped);
}
