using ActorLab.Console;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary><c>live</c> for a program, whose answers to the steady load are judged.</summary>
internal sealed class ProgramLivePalette(LivePrograms bin, LiveLab live) : LivePalette(live)
{
    public Palette Palette => new("live", "The live page: its link, its verdict, and a steady load.",
    [
        Link,
        Close,
        Load(bin.Name, (scenario, rate) => Live.Loads.Set(bin.PlanOf(scenario), rate)),
        Plan,
        new Command("verdict", "Checks the load so far; after its end, waits for the final reads. Fails unless all holds.")
        {
            Parameters = [Scenario.Optional()],
            Example = "live verdict",
            TimeLimit = TimeSpan.FromMinutes(2),
            Handler = Verdict,
        },
    ]);

    private async Task Verdict(CommandContext c, CancellationToken stopped)
    {
        var plan = bin.PlanOf(c.TextOrNull("scenario"));
        await bin.Load.CatchUp(stopped).ConfigureAwait(false);
        for (var isTold = false; Live.Loads.Of(plan.Name) is null && bin.Load.IsSettling; isTold = true)
        {
            if (!isTold)
            {
                c.Progress("The nodes settle, and then the final reads are made");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100), stopped).ConfigureAwait(false);
        }

        await bin.Load.CatchUp(stopped).ConfigureAwait(false);
        Show(c, ProgramFrame.VerdictsOf(bin));
    }
}
