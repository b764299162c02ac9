using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// What long runs have set unless somebody says otherwise. A server that restarts applies its log anew from its last snapshot: without
/// any, each restart costs more than the one before, and a run of twice the time takes four times as long.
/// </summary>
internal static class LongRuns
{
    private const string Compaction = "compact";
    private const int Entries = 1_000;

    /// <summary>Shorter runs keep their whole logs, which is what pictures and counterexamples want.</summary>
    public static readonly TimeSpan Beyond = TimeSpan.FromMinutes(2);

    public static string Remark =>
        $"In a run of more than {Durations.Format(Beyond)} servers compact their logs: compact={Entries}. --set compact=0 keeps them whole.";

    /// <summary>The parameters as they were given, and what a run of this time needs beside them.</summary>
    public static IReadOnlyDictionary<string, int> With(
        ScenarioFamily family, IReadOnlyDictionary<string, int> given, TimeSpan time) =>
        time > Beyond && !given.ContainsKey(Compaction)
        && family.Parameters.Any(parameter => parameter.Name == Compaction)
            ? new Dictionary<string, int>(given) { [Compaction] = Entries }
            : given;
}
