using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live break</c>: runs one of the <see cref="LiveMutants"/>.</summary>
internal sealed class BreakCommand(
    NodeSurvey survey, ScenarioBoard board, FaultPlans faults, LiveLab live, ScenarioPalette scenarios, FormCommands forms)
{
    private const int MinNodes = 3;
    private const int Rate = 10;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Starts one with empty disks, and provokes it until a property breaks. It keeps running afterwards.</summary>
    public async Task Break(string name, CommandContext c, CancellationToken stopped)
    {
        var (_, recipe, scenario) = LiveMutants.All.First(one => one.Name == name || Aliases.FullName(one.Name) == name);
        if (survey.Ids.Count < MinNodes || survey.Running.Count < survey.Ids.Count)
        {
            throw new CommandFailed(
                $"A mutant needs a lab of at least {MinNodes} nodes, all running; here {survey.Running.Count} of {survey.Ids.Count} run.");
        }

        if (board.Runs(scenario.Name))
        {
            board.Stop(scenario.Name);
        }

        try
        {
            await SetRules(scenario.Name, recipe.Rules, stopped).ConfigureAwait(false);
            await scenarios.Start(scenario.Name, new Dictionary<string, int>(), fresh: true, c, stopped).ConfigureAwait(false);
            c.Progress("waiting for a property to break");
            var broken = await Provoke(board.PlanOf(scenario.Name), stopped).ConfigureAwait(false);
            c.Line(Cell.Bad($"{broken.Name} is broken. "), broken.Sentence);
        }
        finally
        {
            await SetRules(scenario.Name, [], CancellationToken.None).ConfigureAwait(false);
        }
    }

    private async Task<RunFinding> Provoke(ScenarioPlan plan, CancellationToken stopped)
    {
        try
        {
            SetLoad(Rate);
            var deadline = DateTimeOffset.Now + Limit;
            for (; DateTimeOffset.Now < deadline; await Task.Delay(Pause, stopped).ConfigureAwait(false))
            {
                board.RequireRunning(plan.Name);
                await live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
                if (live.Judge.Find(plan)?.Verdicts(0, null)
                    .FirstOrDefault(verdict => verdict.Verdict == VerdictKind.Violated) is { } broken)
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
            if (live.Loads.CanLoad(plan))
            {
                live.Loads.Set(plan, rate, forms.PaletteOf);
            }
        }
    }

    private Task SetRules(string scenario, Seq<LinkRule> rules, CancellationToken stopped) => faults.Apply(
        $"rules for {scenario}",
        plan =>
        [
            new FaultAction.SetLinks(
            [
                .. plan.Links.Where(rule => rule.Scenario != scenario),
                .. rules.Select(rule => rule with { Id = faults.NextRule(plan), Scenario = scenario }),
            ]),
        ],
        stopped);
}
