using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary><c>time</c> for a program. It has no highlights, and sends when it likes, so there is no <c>until</c>.</summary>
internal sealed class ProgramTimePalette(LivePrograms bin, LabTime labTime, NodeLimits limits, PausedOperations operations)
    : TimePalette(labTime, limits, operations)
{
    public Palette Palette => new(Name, $"Slow motion, pause and single steps. {LivePrograms.RealTimers}",
    [
        SlowCommand with { Description = "Lets messages between nodes take so many times longer than about 15 ms." },
        PauseCommand with { Description = "Keeps all messages between nodes in flight. The programs' timers go on." },
        StepCommand with { Description = "Pauses, and then delivers the next message." },
        .. MessageCommands,
        ShowCommand with { Description = "Lists the messages in flight." },
        ResumeCommand,
    ]);

    protected override bool HoldsTimers => false;

    protected override ScenarioPlan PlanOf(CommandContext c) => bin.PlanOf(c.TextOrNull("scenario"));

    protected override void WarnOfRealTime(CommandContext c) => c.Line(LivePrograms.RealTimers, Tone.Warn);
}
