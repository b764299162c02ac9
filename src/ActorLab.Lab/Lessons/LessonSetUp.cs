using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Brings a lab into the state that a lesson begins with. That is a step of its own, so the user sees what it will undo.</summary>
internal sealed class LessonSetUp(
    LabShape shape, bool hasResolver, DataFolder folder, Supervisor supervisor, ScenarioBoard board, FaultPlans plans, LabTime time)
    : ILessonSetUp
{
    /// <summary>The lab that <c>lab learn</c> starts for it. Its first step starts the scenario.</summary>
    public static UpOptions OptionsFor(LessonPlan plan) => new()
    {
        Run = [],
        Shape = new LabShape(plan.Nodes, "sqlite"),
        Settings = IsSharded(plan) ? new Dictionary<string, string> { [ShardingSetup.Setting] = "on" } : [],
    };

    public static string? Refusal(LessonPlan plan, string? why) =>
        why is null ? null : $"The lesson {plan.Name} {why}. lab learn starts a lab that fits.";

    /// <summary>This lab lacks the bank's commands, and <see cref="WhyNot"/> has the better sentence for that.</summary>
    public void RequireKnown(LessonPlan plan, PaletteSet palettes)
    {
        AlgorithmIndex.Course.RequireFitForLab(plan);
        if (!AlgorithmIndex.Course.RunsBuiltInApp(plan))
        {
            LessonNames.RequireKnown(plan, palettes);
        }
    }

    public string? WhyNot(LessonPlan plan, bool hasNodes)
    {
        var nodes = hasNodes ? shape.Nodes : 0;
        var why = !plan.NeedsNodes ? null
            : AlgorithmIndex.Course.RunsBuiltInApp(plan) ? "needs the bank of lab up --run akka, and this lab runs algorithms"
            : nodes != plan.Nodes ? $"is written for {Counted.Of(plan.Nodes, "node")}, and this lab has {nodes}"
            : shape.Store == "memory" ? "needs nodes with disks, and this lab's store is memory"
            : IsSharded(plan) && !hasResolver ? "needs cluster sharding, and this lab started without it"
            : !IsSharded(plan) && hasResolver ? "does not expect this lab's split-brain resolver, which ends nodes that are cut off"
            : null;
        return AlgorithmIndex.Course.WhyNotInLab(plan) ?? Refusal(plan, why);
    }

    public LessonStep? StepFor(LessonPlan plan)
    {
        if (!plan.NeedsNodes)
        {
            return null;
        }

        var faults = plans.Current;
        var running = board.Current.Scenarios;
        var heal = faults.Cuts.IsEmpty ? null : "partition heal";
        var resume = ForNodes("node resume", NodeLife.Paused);
        var start = ForNodes("node start", NodeLife.Stopped, NodeLife.Failed);
        string?[] lines =
        [
            heal,
            faults.Links.IsEmpty ? null : "link clear",
            faults.Clocks == ClockPlan.None ? null : "clocks reset",
            resume,
            .. running.Where(one => time.Of(one) is not null).Select(one => $"time resume --scenario {one.Name}"),
            .. running.Select(one => $"scenario stop {one.Name}"),
            start,
            plan.Run.IsEmpty ? null : $"scenario start {string.Join(' ', plan.Run.Select(ShellWord.Of))} --fresh",
        ];
        Seq<LessonCommand> commands = [.. lines.OfType<string>().Select(line => new LessonCommand(line, 0))];
        if ((heal ?? resume ?? start) is not null)
        {
            commands = commands.Add(UntilAllHearEachOther());
        }

        var scenario = AlgorithmIndex.Course.ScenarioOf(plan);
        var erases = folder.Run.Disks.Any(disk => disk.Name == scenario) ? $" What {scenario} has stored is erased." : "";
        return commands.IsEmpty ? null : new LessonStep("Set-up", commands, "")
        {
            Say = $"The lesson begins without faults, and with nothing else running.{erases}",
        };

        string? ForNodes(string command, params NodeLife[] lives) =>
            supervisor.Nodes.Where(node => lives.Contains(node.Life)).Select(node => node.Name).ToList() is { Count: > 0 } names
                ? $"{command} {string.Join(',', names)}"
                : null;
    }

    /// <summary>A link that comes back loses messages until its ends have connected again, and a lesson may send only one.</summary>
    private LessonCommand UntilAllHearEachOther()
    {
        var nodes = supervisor.Nodes.Select(node => node.Name).ToList();
        var rows = nodes.Select(from => $"{from} {string.Join(' ', nodes.Select(to => to == from ? "-" : "ok"))}");
        return new LessonCommand("partition show", 0) { Repeats = true, See = [.. rows] };
    }

    private static bool IsSharded(LessonPlan plan) =>
        AlgorithmIndex.Course.ScenarioOf(plan) is { } scenario && AlgorithmIndex.Catalogue.FindOrNull(scenario)?.IsSharded == true;
}
