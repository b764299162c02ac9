using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Inspection;

namespace ActorLab.Lab;

/// <summary><c>live</c> for an application, which is judged by what its agents report and what its steady load is answered.</summary>
internal sealed class AppLivePalette(LiveApp app, Func<CancellationToken, Task> setUp, LiveLab live) : LivePalette(live)
{
    public Palette Palette => new("live", "The live page: its link, its verdict, and a steady load.",
    [
        Link,
        Close,
        Load(app.Plan.Name, SetRate) with { TimeLimit = TimeSpan.FromMinutes(2) },
        Plan,
        new Command("verdict", "Checks one instance and, with a load, no lost write and one cluster. Fails if broken or undecided.")
        {
            Parameters = [Scenario.Optional()],
            Example = "live verdict",
            Handler = Verdict,
        },
    ]);

    private void RequireRunning(string? name)
    {
        if (name is not null && name != app.Plan.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", name, [app.Plan.Name]));
        }
    }

    private async Task SetRate(string name, int rate, CancellationToken stopped)
    {
        RequireRunning(name);
        if (!app.CanLoad)
        {
            throw new CommandFailed($"A load needs a description with operations, and {name} has none: lab describe writes one.");
        }

        if (rate > 0)
        {
            await setUp(stopped).ConfigureAwait(false);
        }

        Live.Loads.Set(app.Plan, rate);
    }

    private async Task Verdict(CommandContext c, CancellationToken stopped)
    {
        RequireRunning(c.TextOrNull(Scenario.Name));
        await app.Look(stopped).ConfigureAwait(false);
        var summary = app.Read(requests => requests.Summary);
        if (summary is not null)
        {
            c.Line(summary);
        }

        // Scripts that start no load rely on the exit code of the first check alone, also during a fault.
        var hasLoad = summary is not null || Live.Loads.Of(app.Plan.Name) is not null;
        Show(c, [.. app.Verdicts().Where(verdict => hasLoad || verdict.Name == SingleInstanceJudge.Name)]);
    }
}
