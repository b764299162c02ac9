namespace ActorLab.Agent;

/// <summary>What shows whether a process still has work to do.</summary>
/// <param name="Writes">How often it has written to a journal.</param>
/// <param name="Timers">The timers of the program's own code.</param>
public sealed record NodeActivity(long Writes, List<PendingTimer> Timers);

/// <summary>A timer of the program's own code.</summary>
/// <param name="Owner">The name of the class that it wakes.</param>
/// <param name="DueIn">The time until it fires.</param>
/// <param name="Recurs">Whether it is periodic, or a receive timeout.</param>
public sealed record PendingTimer(string Owner, TimeSpan DueIn, bool Recurs);
