using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Gives a lesson on Akka.Cluster a new bank with its own settings, no customers and an empty journal.</summary>
/// <param name="bank">The lab's nodes.</param>
/// <param name="request">What the lab was started with.</param>
/// <param name="isNew">Whether the lab is started for its first lesson, which then has nothing to undo.</param>
internal sealed class BankLessonSetUp(BankProcesses bank, AppRequest request, bool isNew) : ILessonSetUp
{
    private static readonly TimeSpan RestartLimit = TimeSpan.FromMinutes(3);

    private bool _isNew = isNew;

    /// <summary>The lab that <c>lab learn</c> starts for it.</summary>
    public static async Task<UpOptions> OptionsFor(LessonPlan plan, CancellationToken stopped)
    {
        var tuning = TuningOf(plan);
        var application = await Application.OnProcesses(new([BuiltInApp.Description]), plan.Nodes, _ => { }, stopped).ConfigureAwait(false);
        return LessonSetUp.OptionsFor(plan) with
        {
            MayGrowTo = Application.MaxNodes,
            Programs = new AppNodes(application) { Tuning = tuning },
        };
    }

    public void RequireKnown(LessonPlan plan, PaletteSet palettes)
    {
        AlgorithmIndex.Course.RequireFitForLab(plan);
        if (AlgorithmIndex.Course.RunsBuiltInApp(plan))
        {
            TuningOf(plan);
            LessonNames.RequireKnown(plan, palettes);
        }
    }

    public string? WhyNot(LessonPlan plan, bool hasNodes)
    {
        var nodes = bank.Nodes.Count();
        var hasOwnSettings = request.Settings.Count > 0 || request.Arguments.Count > 0 || request.KeepsSeeds;
        var why = !AlgorithmIndex.Course.RunsBuiltInApp(plan) ? "is not about the bank, which this lab runs"
            : nodes != plan.Nodes ? $"is written for {Counted.Of(plan.Nodes, "node")}, and this lab has {nodes}"
            : hasOwnSettings ? "brings its own settings, and this lab was started with others"
            : !bank.CanEraseJournal ? "begins with an empty journal, and this lab cannot erase its own"
            : null;
        return AlgorithmIndex.Course.WhyNotInLab(plan) ?? LessonSetUp.Refusal(plan, why);
    }

    public LessonStep StepFor(LessonPlan plan)
    {
        string[] undoing = _isNew ? [] :
        [
            $"live load {BuiltInApp.Name} 0", "partition heal", "link clear", "journal heal", BankLesson.ConfigureLine(plan),
            "bank restart --fresh",
        ];
        _isNew = false;
        Seq<LessonCommand> commands =
        [
            .. undoing.Select(line => new LessonCommand(line, 0) { Within = RestartLimit }),
            new LessonCommand("cluster explain", 0) { Repeats = true, See = ["nothing to wait for"] },
            new LessonCommand($"bank wait {Durations.Format(BankLesson.SpreadTime)}", 0),
        ];
        return new LessonStep("Set-up", commands, "")
        {
            Say = "The lesson begins with a new cluster, without faults or customers. What the bank has stored is erased.",
        };
    }

    private static ClusterTuning TuningOf(LessonPlan plan)
    {
        try
        {
            return BankTuning.Parse(BankLesson.SettingsOf(plan), NodeId.Range(plan.Nodes).Select(node => node.Name));
        }
        catch (BadInput e)
        {
            throw new BadInput($"The lesson {plan.Name}, run: {e.Message}");
        }
    }
}
