using System.Diagnostics;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Checks whether a history is linearizable: whether each operation can be assigned an instant between its invocation and its return so
/// that, in that order, every reply is the one the model gives. Failed operations take no effect. An operation of unknown outcome may take
/// effect at any time after its invocation, or never.
/// </summary>
public static class LinearizabilityChecker
{
    /// <summary>Judges a history; the verdict is certain unless it is <see cref="VerdictKind.Undecided"/>.</summary>
    /// <exception cref="ArgumentException">An operation is not supported by the model, or ends before it begins.</exception>
    public static LinearizabilityResult Check(History history, HistoryModel model, LinearizabilityOptions? options = null)
    {
        options ??= LinearizabilityOptions.Default;
        var watch = Stopwatch.StartNew();
        var limits = new SearchLimits(options.TimeLimit, options.MemoryBytes, options.Cancellation);
        var (objects, configurations, verdict) = (new List<ObjectJudgement>(), 0L, VerdictKind.Holds);
        string? reason = null;
        var (judged, ignored) = (0, 0);
        var parts = Split(history, model);
        using var helpers = new SearchHelpers(parts.Count, options, (part, own) => Judge(history, parts[part], model, own, explains: false));
        for (var part = 0; part < parts.Count; part++)
        {
            var (judgement, entered, answers, others) = helpers.Take(part) ?? Judge(history, parts[part], model, limits, explains: true);
            configurations += entered;
            judged += judgement.Verdict == VerdictKind.Undecided ? 0 : answers;
            ignored += others;
            objects.Add(judgement);
            if (judgement.Verdict == VerdictKind.Violated)
            {
                (verdict, reason) = (judgement.Verdict, null);
                break;
            }

            if (judgement.Verdict == VerdictKind.Undecided)
            {
                verdict = judgement.Verdict;
                reason ??= limits.Reason;
            }
        }

        var result = new LinearizabilityResult(verdict, objects.ToSeq(), reason, configurations, watch.Elapsed) { Judged = judged, Ignored = ignored };
        return verdict != VerdictKind.Holds || judged > 0 ? result : result with
        {
            Verdict = VerdictKind.Undecided,
            Reason = $"No operation {(ignored > 0 ? "that the model covers " : "")}completed with ok, so there is nothing to check.",
            LacksEvidence = true,
        };
    }

    /// <summary>The places of the operations on each object, small objects first: a limit should hit few.</summary>
    private static List<Part> Split(History history, HistoryModel model)
    {
        var operations = history.Operations.Span;
        var objects = new Dictionary<string, Part>(StringComparer.Ordinal);
        var whole = new PlainList<int>(operations.Length);
        var isWhole = false;
        for (var i = 0; i < operations.Length; i++)
        {
            var operation = operations[i];
            if (operation.Outcome == Outcome.Failed)
            {
                continue;
            }

            if (operation.Outcome == Outcome.Ok && !(operation.CompletedAt >= operation.InvokedAt))
            {
                throw new ArgumentException(
                    $"{operation.Client}'s operation {operation.Number} was answered at {operation.CompletedAt?.ToString() ?? "no time"}, "
                    + $"but asked at {operation.InvokedAt}: an operation cannot complete before it is invoked.");
            }

            whole.Add(i);
            if (model.ObjectOf(operation) is not { } name)
            {
                isWhole = true;
            }
            else
            {
                if (!objects.TryGetValue(name, out var part))
                {
                    objects[name] = part = new Part(name, new PlainList<int>());
                }

                part.Places.Add(i);
            }
        }

        List<Part> parts = isWhole ? [new Part(null, whole)] : [.. objects.Values];
        parts.Sort((one, other) => one.Places.Count - other.Places.Count is var bySize and not 0 ? bySize : string.CompareOrdinal(one.Object, other.Object));
        return parts;
    }

    private static SearchResult Judge(History history, Part part, HistoryModel model, SearchLimits limits, bool explains)
    {
        var (name, places) = part;
        var all = history.Operations.Span;
        var operations = new HistoryOperation[places.Count];
        for (var i = 0; i < operations.Length; i++)
        {
            operations[i] = all[places[i]];
        }

        var kinds = new int[operations.Length];
        var specification = model.Specify(operations, kinds);
        var calls = Calls.Of(operations, kinds, specification);
        var search = new Search(calls, specification, limits);
        var judgement = search.Run(calls.Returned) switch
        {
            LinearizationEnd.Found => new ObjectJudgement(name, VerdictKind.Holds, OrderOf(search, calls, places), null),
            LinearizationEnd.Exhausted when explains => Explain(name, places, calls, specification, search.Furthest, limits),
            _ => new ObjectJudgement(name, VerdictKind.Undecided, [], null),
        };
        return new SearchResult(judgement, search.Configurations, calls.Returned, operations.Count(one => one.Outcome == Outcome.Ok) - calls.Returned);
    }

    /// <summary>
    /// The longest prefix that is linearizable. The search that failed got as far as <paramref name="furthest"/> with an
    /// eye on the returns after it; without foresight it could get further, but not past those that it looked at.
    /// </summary>
    private static ObjectJudgement Explain(
        string? name, PlainList<int> places, Calls calls, Specification specification, int furthest, SearchLimits limits)
    {
        var time = limits.Again();
        var (longest, fails, isLongest) = (furthest, Math.Min(furthest + Foresight.Ahead, calls.Returned), true);
        while (longest + 1 < fails && isLongest)
        {
            var middle = longest + ((fails - longest) / 2);
            switch (new Search(calls, specification, time).Run(middle))
            {
                case LinearizationEnd.Found:
                    longest = middle;
                    break;
                case LinearizationEnd.Exhausted:
                    fails = middle;
                    break;
                default:
                    isLongest = false;
                    break;
            }
        }

        var search = new Search(calls, specification, SearchLimits.None);
        search.Run(longest);
        var order = OrderOf(search, calls, places);
        var placed = order.ToHashSet();
        var open = Enumerable.Range(longest, calls.Returned - longest)
            .Where(call => calls.Invoked[call] < calls.Opened[longest])
            .Concat(Enumerable.Range(calls.Returned, calls.OptionalOpened[longest]))
            .Select(call => places[calls.Operation[call]])
            .Where(place => !placed.Contains(place) && place != places[calls.Operation[longest]]);
        return new ObjectJudgement(name, VerdictKind.Violated, order, new BrokenPrefix(
            places[calls.Operation[longest]], open.ToSeq(), specification.Describe(search.State), isLongest));
    }

    private static Seq<int> OrderOf(Search search, Calls calls, PlainList<int> places)
    {
        var order = new int[search.Order.Count];
        for (var i = 0; i < order.Length; i++)
        {
            order[i] = places[calls.Operation[search.Order[i]]];
        }

        return Seq.ToSeq(order);
    }

    private sealed record Part(string? Object, PlainList<int> Places);
}
