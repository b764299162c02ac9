using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// The mutants that the live page offers. Each runs as a scenario of its own, with its own disks and with rules for its own
/// messages only, so that breaking it leaves the user's data alone.
/// </summary>
internal static class LiveMutants
{
    private const string Prefix = "mutant:";
    private const int MinNodes = 3;
    private const int Rate = 10;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);

    public static IReadOnlyList<(string Name, LiveMutant Recipe, LabScenario Scenario)> All { get; } =
    [
        .. from right in AlgorithmIndex.Forms
           from recipe in right.Live.Mutants
           let name = $"{right.Name}:{recipe.Mutant.Name}"
           select (name, recipe, right with
           {
               Name = Prefix + name,
               Summary = $"Wrong on purpose. It ignores this: {recipe.Mutant.GivesUp}",
               Parameters = [],
               Build = request =>
                   recipe.Adapt(recipe.Mutant.Family.With(ScenarioArguments.Read(recipe.Arguments(request.Nodes.Count)))) with { Name = Prefix + name },
           }),
    ];

    public static LabScenario? Find(string scenario) => All.FirstOrDefault(one => one.Scenario.Name == scenario).Scenario;

    /// <summary>The scenario that a mutant is a variant of; any other name stays as it is.</summary>
    public static string RightOneOf(string scenario) => Find(scenario) is null ? scenario : scenario[Prefix.Length..scenario.LastIndexOf(':')];

    /// <summary>Starts one with empty disks, and provokes it until a property breaks. It keeps running afterwards.</summary>
    public static async Task Break(LabContext lab, string name, CommandContext c, CancellationToken stopped)
    {
        var (_, recipe, scenario) = All.First(one => one.Name == name);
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
            var broken = await Provoke(lab, scenario, LivePalette.PlanOf(lab, scenario.Name), stopped).ConfigureAwait(false);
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
                if (lab.Live.Judge.Find(plan)?.Verdicts(0, null).FirstOrDefault(verdict => verdict.Standing == Standing.Broken) is { } broken)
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
                lab.Live.Loads.Set(plan, rate);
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
