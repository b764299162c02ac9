using System.Text.Json;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary><c>live</c>: the link to the live page, and what the page can do that no other palette does.</summary>
internal static class LivePalette
{
    private static readonly Parameter Scenario = Parameter.Text("scenario", "a running scenario", 100);

    public static Palette For(LabContext lab) =>
        lab.Bin is { } bin ? OfProgram(lab, bin) : lab.App is { } app ? OfApplication(lab, app) : OfRoles(lab);

    private static Palette OfProgram(LabContext lab, LivePrograms bin) => new(
        "live", "The live page: its link, its verdict, and a steady load.",
        [
            .. OfRoles(lab).Commands.Where(command => command.Name is "link" or "close" or "plan" or "load")
                .Select(command => command with { Example = command.Example.Replace("raft", bin.Name, StringComparison.Ordinal) }),
            new Command("verdict", "Judges the load so far; after its end, waits for the final reads. Fails unless all holds.")
            {
                Parameters = [Scenario.Optional()],
                Example = "live verdict",
                TimeLimit = TimeSpan.FromMinutes(2),
                Handler = (c, stopped) => Verdict(lab, bin, c, stopped),
            },
        ]);

    private static Palette OfApplication(LabContext lab, AppNodes app) => new(
        "live", "The live page: its link and its verdict.",
        [
            .. OfRoles(lab).Commands.Where(command => command.Name is "link" or "close" or "plan"),
            new Command("verdict", "Judges the application so far. Fails if an entity or singleton has lived on two nodes.")
            {
                Example = "live verdict",
                Handler = AtOnce(c => Show(c, [AppFrame.VerdictOf(app.Reports, TraceRing.Now)])),
            },
        ]);

    private static Palette OfRoles(LabContext lab) => new("live", "The live page: its link, its verdict, a steady load, and mutants to break.",
    [
        new Command("link", "Prints a new link to the live page. It works once, within an hour.")
        {
            Parameters = [Parameter.Flag("watch", "a link for a class instead: it only watches, in any number of browsers, for twelve hours")],
            Example = "live link",
            Handler = AtOnce(c => c.Line(lab.Live.NewLink(c.Flag("watch")))),
        },
        new Command("close", "Ends the sessions of all open pages, and all unused links.")
        {
            Example = "live close",
            Handler = AtOnce(c =>
            {
                lab.Live.Access.CloseAll();
                c.Line("all sessions and links are closed");
            }),
        },
        new Command("verdict", "Judges a scenario's run so far. Fails if a property is broken or could not be judged.")
        {
            Parameters = [Scenario],
            Example = "live verdict raft",
            Handler = (c, stopped) => Verdict(lab, c, stopped),
        },
        new Command("load", "Sends a scenario's commands to its nodes at a steady rate.")
        {
            Parameters = [Scenario, Parameter.Integer("rate", "commands a second; 0 stops the load").Between(0, SteadyLoads.MaxRate)],
            Example = "live load raft 10",
            Handler = AtOnce(c =>
            {
                var rate = (int)c.Integer("rate");
                SetLoad(lab, PlanOf(lab, c), rate);
                c.Line(rate == 0 ? "the load is off" : $"{Counted.Of(rate, "command")} a second");
            }),
        },
        new Command("break", "Starts a mutant alongside the running scenarios, and provokes it until a property breaks.")
        {
            Parameters = [Parameter.Choice("mutant", "which", [.. LiveMutants.All.Select(one => one.Name)])],
            Example = $"live break {LiveMutants.All.FirstOrDefault().Name}",
            GoesOn = "The load has ended, but the mutant keeps running: scenario list shows its name, and scenario stop ends it.",
            Handler = LabPalettes.OrFailed((c, stopped) => BreakCommand.Break(lab, c.Text("mutant"), c, stopped)),
        },
        new Command("plan", "Prints the lab's faults so far, with their times, as a plan for fault run.")
        {
            Example = "live plan",
            Handler = AtOnce(c => c.Data(FaultDiary.Of(lab.Parts) is { Count: > 0 } faults
                ? JsonSerializer.SerializeToNode(FaultDiary.PlanOf(faults), FaultJson.Options)!.AsObject()
                : throw new CommandFailed("There has been no fault yet: kill a node or cut a link first."))),
        },
    ]);

    /// <inheritdoc cref="SteadyLoads.Set"/>
    public static void SetLoad(LabContext lab, ScenarioPlan plan, int rate) =>
        lab.Live.Loads.Set(plan, rate, form => ScenarioPalette.Of(lab, form));

    private static ScenarioPlan PlanOf(LabContext lab, CommandContext c) => lab.Bin?.PlanOf(c.Text("scenario"))
        ?? lab.Board.PlanOf(c.Text("scenario") is var name && lab.Board.Runs(name) ? name : Aliases.Scenario(name));

    private static CommandHandler AtOnce(Action<CommandContext> work) => (c, _) =>
    {
        work(c);
        return Task.CompletedTask;
    };

    private static async Task Verdict(LabContext lab, CommandContext c, CancellationToken stopped)
    {
        var (plan, asked) = (PlanOf(lab, c), TraceRing.Now);
        var statuses = await lab.Statuses(stopped).ConfigureAwait(false);
        var gap = statuses.SelectMany(status => status.Answer?.Roles ?? []).FirstOrDefault(role => role.Scenario == plan.Name && role.FeedGap is not null)?.FeedGap;
        await lab.Live.Judge.CatchUp(plan.Name).WaitAsync(stopped).ConfigureAwait(false);
        var verdicts = lab.Live.Verdicts(plan, asked, gap) ?? [];
        if (verdicts.Count == 0)
        {
            throw new CommandFailed($"{plan.Name} has no properties that can be judged on a cluster.");
        }

        Show(c, verdicts);
    }

    private static async Task Verdict(LabContext lab, LivePrograms bin, CommandContext c, CancellationToken stopped)
    {
        var plan = bin.PlanOf(c.TextOrNull("scenario"));
        await bin.Load.CatchUp(stopped).ConfigureAwait(false);
        for (var isTold = false; lab.Live.Loads.Of(plan.Name) is null && bin.Load.IsSettling; isTold = true)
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

    private static void Show(CommandContext c, IReadOnlyList<LiveVerdict> verdicts)
    {
        c.Table(["property", "verdict", "why"], verdicts.Select(verdict => new[] { Cell.Strong(verdict.Name), WordsOf(verdict), verdict.Sentence }));
        c.Conclude(verdicts.Select(verdict => verdict.Verdict).Worst().ToWord());
        if (verdicts.MaxBy(verdict => verdict.Verdict) is { Verdict: not RunVerdict.Holds } worst)
        {
            throw new CommandFailed($"{worst.Name} is {WordsOf(worst).Text}.");
        }
    }

    private static Cell WordsOf(LiveVerdict verdict) => verdict.Verdict switch
    {
        RunVerdict.Holds => Cell.Good("holds"),
        RunVerdict.Broken => Cell.Bad($"broken since {LivePicture.TimeOf(verdict.At)}"),
        RunVerdict.Undecided => Cell.Warn(verdict.At == 0 ? "not judged" : $"not judged since {LivePicture.TimeOf(verdict.At)}"),
        _ => Cell.Dim("not judged"),
    };
}
