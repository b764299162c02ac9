using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>A read of a counter that only grows may be stale, but it is never less than what the same client read before.</summary>
internal static class MonotonicReads
{
    public const string Name = "Monotonic Reads";

    /// <returns>Null if no client read twice.</returns>
    public static Examined? Examine(History history)
    {
        var latest = new Dictionary<Address, (int Place, long Value)>();
        var judged = 0;
        foreach (var (place, read) in history.Operations.Index())
        {
            if (read is not { Outcome: Outcome.Ok, Command: PlainCall { F: "read" }, Reply: long value })
            {
                continue;
            }

            if (latest.TryGetValue(read.Client, out var before))
            {
                judged++;
                if (value < before.Value)
                {
                    var sentence = $"{read.Client} read {before.Value} and then {value}, but this counter only grows.";
                    return Found(new(Name, VerdictKind.Violated, sentence, judged)
                    {
                        At = read.CompletedAt,
                        Proof = [before.Place, place],
                    });
                }
            }

            latest[read.Client] = (place, value);
        }

        return judged == 0 ? null : Found(new(Name, VerdictKind.Holds, "No client's reads went backwards.", judged));

        Examined Found(HistoryVerdict verdict) => new(verdict, history, null, ReportPart.Empty);
    }
}
