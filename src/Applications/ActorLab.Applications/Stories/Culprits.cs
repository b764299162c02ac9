using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Picks the operations that a story follows.</summary>
internal static class Culprits
{
    /// <summary>A storm with no more than this has been shrunk, so each of its operations matters.</summary>
    public const int MaxOfStorm = 8;

    private const int MaxOfProof = 5;

    /// <summary>All of a small storm, those that prove a wrong answer, and one that shows how the run has failed.</summary>
    /// <param name="result">A run that has ended.</param>
    /// <param name="time">When its faults ended.</param>
    /// <param name="namedNumbers">See <see cref="NumbersOf"/>. An operation of the description's own is known by its number.</param>
    public static List<HistoryOperation> Of(RunResult result, TimeSpan time, string[] namedNumbers)
    {
        var all = result.History.Operations;
        var ofStorm = all.Where(one => one.InvokedAt <= time.TotalMicroseconds).ToList();
        var evidence = result.Failure?.Evidence;
        var proof = evidence?.Verdict.Proof.TakeLast(MaxOfProof).Select(index => evidence.History.Operations[index]).ToList() ?? [];
        var isOfCheck = result.Failure is { Basis: Basis.Clients, Evidence: null };
        var example = (result.Failure ?? result.Findings.FirstOrDefault(one => one.Example is not null))?.Example;
        return
        [
            .. all.Where(one => one != example).Where(one => (ofStorm.Count <= MaxOfStorm && one.InvokedAt <= time.TotalMicroseconds)
                || proof.Exists(part => part.Client == one.Client && part.Number == one.Number)
                || (one.Command is PlainCall(_, null, long number) && isOfCheck && namedNumbers.Contains($"{number}"))
                || (one.CompletedAt is { } end && end == result.Failure?.At && one.Command is not PlainCall { F: "check" })),
            .. example is null ? [] : Seq.Of(example),
        ];
    }

    /// <summary>The numbers in the user's message, and those that the proof's operations wrote. Single digits are everywhere.</summary>
    public static string[] NumbersOf(RunFinding? failure)
    {
        var evidence = failure?.Evidence;
        var written = evidence?.Verdict.Proof.TakeLast(MaxOfProof).Select(index => evidence.History.Operations[index].Command switch
        {
            PlainCall call => $"{call.Value}",
            ObjectCommand.Write write => $"{write.Value}",
            _ => "",
        });
        return [.. (written ?? failure?.UserMessage?.Split(' ', '.', ',') ?? []).Where(word => word.Length > 1 && word.All(char.IsDigit))];
    }

    /// <summary>Such as <c>add basket-1 7</c>.</summary>
    public static string CallOf(HistoryOperation operation) => operation.Command switch
    {
        PlainCall call => $"{call.F} {call.Key} {call.Value}".Replace("  ", " ").TrimEnd(),
        ObjectCommand.Write write => $"write {write.Key} {write.Value}",
        var read => $"read {((ObjectCommand)read).Key}",
    };

    public static string EndOf(HistoryOperation operation) => operation switch
    {
        { Outcome: Outcome.Ok, Reply: null } => "acknowledged",
        { Outcome: Outcome.Ok, Reply: ObjectReply.Value value } => $"answered {value.Text ?? "nothing"}",
        { Outcome: Outcome.Ok, Reply: var reply } =>
            $"answered {Secrets.Shorten((reply as System.Text.Json.Nodes.JsonNode)?.ToJsonString() ?? $"{reply}", 120)}",
        { Outcome: Outcome.Failed } => "refused",
        _ => "no answer",
    };
}
