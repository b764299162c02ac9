using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live</c> for roles, whose turns are judged.</summary>
internal sealed class RoleLivePalette(LiveLab live, NodeSurvey survey, ScenarioBoard board, FormCommands forms, BreakCommand mutants)
    : LivePalette(live)
{
    public Palette Palette => new("live", "The live page: its link, its verdict, a steady load, and mutants to break.",
    [
        Link,
        Close,
        FaultSyntax.Verdict with { Handler = Verdict },
        Load("raft", (scenario, rate) => Live.Loads.Set(PlanOf(scenario), rate, forms.PaletteOf)),
        new Command("break", "Starts a mutant alongside the running scenarios, and provokes it until a property breaks.")
        {
            Parameters = [Parameter.Choice("mutant", "which", [.. MutantNames.Select(Aliases.FullName).Union(MutantNames)])],
            Example = $"live break {LiveMutants.All.FirstOrDefault().Name}",
            GoesOn = "The load has ended, but the mutant keeps running: scenario list shows its name, and scenario stop ends it.",
            Handler = Handlers.OrFailed((c, stopped) => mutants.Break(c.Text("mutant"), c, stopped)),
        },
        Plan,
    ]);

    private static IEnumerable<string> MutantNames => LiveMutants.All.Select(one => one.Name);

    private ScenarioPlan PlanOf(string name) => board.PlanOf(board.Runs(name) ? name : Aliases.Scenario(name));

    private async Task Verdict(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c.Text("scenario"));
        var asked = TraceRing.Now;
        var statuses = await survey.Statuses(stopped).ConfigureAwait(false);
        var gap = statuses.SelectMany(status => status.Answer?.Roles ?? [])
            .FirstOrDefault(role => role.Scenario == plan.Name && role.FeedGap is not null)?.FeedGap;
        await Live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        var verdicts = Live.Verdicts(plan, asked, gap) ?? [];
        if (verdicts.Count == 0)
        {
            throw new CommandFailed($"{plan.Name} has no properties that can be checked on a cluster.");
        }

        Show(c, verdicts);
    }
}
