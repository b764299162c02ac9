using ActorLab.Checking;

namespace ActorLab.BrowserCluster;

/// <summary>What all runs of one "Find a bug" have in common. The engine of the open run makes it, and others try the seeds.</summary>
/// <param name="HasFaults">Whether a seed draws faults. If not, it draws only the order of messages.</param>
/// <param name="Before">The reader's moves up to the time at which the seed takes over.</param>
/// <param name="After">The reader's later commands.</param>
/// <param name="Limit">The time at which a run without faults ends, if its program does not.</param>
/// <param name="Usual">How such a run goes in the usual order; null with faults.</param>
public sealed record SearchPlan(bool HasFaults, List<string> Before, List<string> After, long Limit, UsualOutcome? Usual = null);

/// <summary>What a program does in the usual order of messages. Only what differs from that is a finding.</summary>
/// <param name="Broken">The names of the checks that are broken.</param>
/// <param name="Printed">A hash of its console's lines.</param>
/// <param name="LogsError">Whether it logs any error.</param>
/// <param name="ExitCode">Null if it does not end by itself.</param>
public sealed record UsualOutcome(List<string> Broken, string Printed, bool LogsError, int? ExitCode = null);

/// <summary>What came of one seed.</summary>
/// <param name="Verdict">Of its run.</param>
/// <param name="Sentence">Why it is broken or undecided; null if it holds.</param>
/// <param name="Command">The seed's console command.</param>
/// <param name="Moves">The branch that repeats the run.</param>
/// <param name="PrintsOtherwise">Whether its console's lines differ from the usual ones.</param>
public sealed record SeedTrial(VerdictKind Verdict, string? Sentence, string Command, string[] Moves, bool PrintsOtherwise);
