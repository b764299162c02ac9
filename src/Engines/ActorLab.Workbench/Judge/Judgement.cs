using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A history with its verdict: what there is to be shown.</summary>
/// <param name="File">The history, and where it is in its file.</param>
/// <param name="Model">What it was held against.</param>
/// <param name="Result">The verdict.</param>
/// <param name="Command">The command line that judges it again.</param>
public sealed record Judgement(FileHistory File, HistoryModel Model, LinearizabilityResult Result, string Command)
{
    private const int MaxLetters = 200;

    public Seq<HistoryOperation> Operations => File.History.Operations;

    /// <summary>How many objects the history has; those behind the first that is not linearizable are not checked.</summary>
    public int Objects { get; } = ObjectsOf(File.History, Model, Result);

    /// <summary>Another start of the register that gets past the violation, as a sentence; null if there is none.</summary>
    public string? Hint { get; init; }

    /// <summary>What a reader of the verdict should know, as sentences.</summary>
    public IReadOnlyList<string> Remarks => [.. File.Remarks, .. new[] { Ignored, Hint }.OfType<string>()];

    /// <summary>Such as <c>5 answers judged, 1 failed, 2 unknown</c>.</summary>
    public string Coverage
    {
        get
        {
            var unjudged = CountOf(Outcome.Ok) - Result.Judged;
            return $"{Counted.Of(Result.Judged, "answer")} checked, {(unjudged > 0 ? $"{unjudged:N0} not checked, " : "")}"
                + $"{CountOf(Outcome.Failed):N0} failed, {CountOf(Outcome.Unknown):N0} unknown";
        }
    }

    public VerdictKind Verdict => Result.Verdict;

    /// <summary>The impossible answer, or how much was judged, or why nothing was decided.</summary>
    public string Sentence => Result.Culprit?.Broken is { Operation: var place }
        ? $"The answer \"{TextOf(place)}\" to {PlainOperation.NameOf(Operations[place].Client)} is impossible: "
            + $"the operations before it leave {State}, "
            + "and no other order explains it."
        : Result.Reason ?? $"One order of the operations explains "
            + $"{Counted.Of(Result.Judged, "answer")}{(Objects == 1 ? "" : $" on {Objects:N0} keys")}.";

    /// <summary>The state before the answer that fits no order. A long one keeps the part where the two differ.</summary>
    public string State => Abridge.Around(Result.Culprit!.Broken!.State, Difference.InState, MaxLetters);

    private string? Ignored => Result.Ignored > 0 ? $"Left out: {Counted.Of(Result.Ignored, "stale read")}, which may see the past." : null;

    /// <summary>Both texts wrap the value in words of their own, so they are aligned by a piece from within it.</summary>
    private (int InState, int InAnswer) Difference
    {
        get
        {
            var broken = Result.Culprit!.Broken!;
            var answer = Model.Describe(Operations[broken.Operation]);
            const int From = MaxLetters / 4;
            if (answer.Length < 2 * From)
            {
                return (broken.State.Length, 0);
            }

            var at = broken.State.IndexOf(answer.Substring(From, From), StringComparison.Ordinal);
            var common = at < 0 ? 0 : broken.State.AsSpan(at).CommonPrefixLength(answer.AsSpan(From));
            return at < 0 ? (0, 0) : (at + common, From + common);
        }
    }

    /// <summary>One operation with its client, and the lines of its call and its completion.</summary>
    public string Describe(int place) =>
        $"{PlainOperation.NameOf(Operations[place].Client)}  {TextOf(place)}  ({File.PlaceOf(Operations[place])})";

    private string TextOf(int place)
    {
        var text = Model.Describe(Operations[place]);
        return Abridge.Around(text, Result.Culprit?.Broken?.Operation == place ? Difference.InAnswer : text.Length, MaxLetters);
    }

    private int CountOf(Outcome outcome) => Operations.Count(operation => operation.Outcome == outcome);

    private static int ObjectsOf(History history, HistoryModel model, LinearizabilityResult result)
    {
        var names = result.Objects.Select(judged => judged.Object).ToHashSet();
        foreach (var operation in history.Operations.Span)
        {
            // The search leaves out failed operations, and stops at a violation.
            if (result.Verdict == VerdictKind.Violated || operation.Outcome == Outcome.Failed)
            {
                names.Add(model.ObjectOf(operation));
            }
        }

        return names.Contains(null) ? 1 : names.Count; // what concerns all objects makes one of them
    }
}
