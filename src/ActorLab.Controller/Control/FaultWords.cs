using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Faults in words.</summary>
internal static class FaultWords
{
    public static string Of(FaultAction action) => action switch
    {
        FaultAction.Crash crash => $"crash {crash.Node}",
        FaultAction.Stop stop => $"stop {stop.Node}",
        FaultAction.PowerCut => "power cut",
        FaultAction.Restart restart => $"restart {restart.Node}",
        FaultAction.RestartAll => "restart all",
        FaultAction.Pause pause => $"pause {pause.Node}",
        FaultAction.Resume resume => $"resume {resume.Node}",
        FaultAction.Cut cut => $"cut {string.Join(",", cut.Links)}",
        FaultAction.Flap flap => $"flap {string.Join(",", flap.Links)} every {Durations.Format(flap.Period)}",
        FaultAction.Heal => "heal",
        FaultAction.Clock clock => $"clock of {clock.Node} {ClockText.Offset((long)clock.Offset.TotalMicroseconds)}"
            + (clock.DriftPerSecond == TimeSpan.Zero ? "" : $", drifting by {(long)clock.DriftPerSecond.TotalMicroseconds} ppm"),
        FaultAction.Lose lose => FormattableString.Invariant($"lose {lose.Probability}"),
        FaultAction.Duplicate twice => FormattableString.Invariant($"duplicate {twice.Probability}"),
        FaultAction.Messages messages =>
            messages.Rules.IsEmpty ? "no rates for messages" : $"{Counted.Of(messages.Rules.Count, "rate", "rates")} for messages",
        FaultAction.SetLinks links => links.Rules.IsEmpty ? "no link rules" : string.Join("; ", links.Rules),
        FaultAction.Slow slow => slow.By.Most == 0 ? $"{slow.Node} is no longer slow" : $"{slow.Node} slow by {slow.By}",
        FaultAction.Journal { Fails: true } journal => $"the journal of {journal.Node} fails",
        FaultAction.Journal { Delay.Ticks: 0 } journal => $"the journal of {journal.Node} is healthy",
        FaultAction.Journal journal => $"the journal of {journal.Node} is slow by {Durations.Format(journal.Delay)}",
        FaultAction.CrashAtWrite crash => $"crash {crash.Node} {(crash.IsStored ? "after" : "before")} its next write",
        FaultAction.Service { IsDown: true } service => $"{service.Host} is down",
        FaultAction.Service { LosesAnswers: true } service => $"{service.Host} loses its answers",
        FaultAction.Service { Delay.Ticks: 0 } service => $"{service.Host} is healthy",
        FaultAction.Service service => $"{service.Host} is slow by {Durations.Format(service.Delay)}",
        IOfNode fault => $"{action.GetType().Name} {fault.Node}",
        _ => action.GetType().Name,
    };
}
