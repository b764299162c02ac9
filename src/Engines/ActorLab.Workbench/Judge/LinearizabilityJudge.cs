using System.Diagnostics;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Judges the runs of a replicated state machine.</summary>
/// <param name="model">The state machine.</param>
/// <param name="commands">The type of its commands. Other operations, such as changes of membership, are left out.</param>
/// <param name="translate">See <see cref="HistoryGuarantee.Linearizable.Translate"/>.</param>
public sealed class LinearizabilityJudge(HistoryModel model, Type commands, Func<HistoryOperation, HistoryOperation>? translate = null) : HistoryJudge(
    Mutant.Linearizability, "Every operation of a client takes effect at one moment between its invocation and its completion.")
{
    /// <summary>The key-value store has a model of its own, which judges key by key.</summary>
    public static LinearizabilityJudge OfStore { get; } = new(KvStoreModel.Instance, typeof(KvCommand));

    public static LinearizabilityJudge Of(HistoryGuarantee.Linearizable guarantee) => guarantee.Accept(new Factory(guarantee.Translate));

    public override HistoryJudgement Judge(History history) => Judge(history, new() { TimeLimit = TimePerRun, MemoryBytes = 256 << 20 });

    public override Examined Examine(History history, CancellationToken stopped = default)
    {
        history = translate is null ? history : new History([.. history.Operations.Select(Translate)]);
        var (all, limits) =
            (history.Operations, new LinearizabilityOptions { TimeLimit = TimePerReport, MemoryBytes = 512 << 20, Cancellation = stopped });
        var places = Enumerable.Range(0, all.Count).Where(i => commands.IsInstanceOfType(all[i].Command)).ToList();
        var judged = JudgementOf(places.Select(i => all[i]), limits);
        var verdict = new HistoryVerdict(
            JudgeChoice.Linearizable, judged.Result.Verdict, judged.Sentence, judged.Result.Judged)
        {
            Figures = new Dictionary<string, double> { ["keys"] = judged.Objects, ["configurations"] = judged.Result.Configurations },
            Remarks = [.. judged.Remarks],
        };
        var words = model is KvStoreModel ? $"{JudgeChoice.Linearizable} --model {model.Name}" : null;
        if (judged.Result.Culprit is null)
        {
            return new Examined(verdict, history, words, ReportPart.Empty);
        }

        if (FirstBrokenKey(judged, limits) is { } key && key != judged.Result.Culprit.Object
            && places.FindAll(i => model.ObjectOf(all[i]) == key) is var own
            && JudgementOf(own.Select(i => all[i]), limits) is { Result.Culprit: not null } earlier)
        {
            (places, judged) = (own, earlier);
        }

        var (order, broken) = (judged.Result.Culprit!.Order, judged.Result.Culprit.Broken!);
        return new Examined(
            verdict with
            {
                Sentence = judged.Sentence,
                At = judged.Operations[broken.Operation].CompletedAt,
                Proof = [.. order.TakeLast(3).Concat(broken.Open.TakeLast(3)).Append(broken.Operation).Select(i => places[i])],
            },
            history, words, HistoryPage.Around(judged));
    }

    public override HistoryWatch Follow(TimeSpan timePerSearch)
    {
        var isShortened = false;
        return new(Property with { Judge = JudgeKept }, operation => IsJudged(operation) ? model.ObjectOf(Translate(operation)) : "")
        {
            Covers = operation => Translate(operation).Command is var command && commands.IsInstanceOfType(command) && !MayBeStale(command),
            Shorten = model is KvStoreModel ? Shorten : null,
        };

        HistoryJudgement JudgeKept(History history) => isShortened && history.Operations.Any(HasRevisions)
            ? new(null, "An answer to an etcd client counts all earlier writes, and the checker has forgotten the older ones.")
            : Judge(history, new() { TimeLimit = timePerSearch, MemoryBytes = 64 << 20 });

        IEnumerable<HistoryOperation> Shorten(IReadOnlyList<HistoryOperation> history, long before)
        {
            if (history.Any(HasRevisions))
            {
                return history;
            }

            isShortened = true;
            var isOpen = history.ToLookup(one => one.CompletedAt is null && one.InvokedAt >= before);
            return KvPast.Shorten(isOpen[false].Where(IsJudged).Select(Translate), before)
                .Select(one => one with { Command = new Translated(one.Command) }).Concat(isOpen[true]);
        }

        bool HasRevisions(HistoryOperation operation) => Translate(operation).Command is KvCommand.Transact;
    }

    public HistoryJudgement Judge(History history, LinearizabilityOptions limits)
    {
        history = new History([.. history.Operations.Select(Translate).Where(one => commands.IsInstanceOfType(one.Command))]);
        var result = LinearizabilityChecker.Check(history, model, limits);
        if (result.Culprit is not { Broken: { } broken } culprit)
        {
            return new HistoryJudgement(null, result.Verdict == VerdictKind.Holds || result.LacksEvidence ? null : result.Reason ?? "The checker did not finish.")
            {
                Judged = history.Operations.Count(one => one.Outcome == Outcome.Ok && !MayBeStale(one.Command)),
            };
        }

        // What was open when the stray answer came counts with the answer that it got later.
        var stray = history.Operations[broken.Operation];
        var at = history.Operations.Where(one => one.InvokedAt <= stray.CompletedAt).Max(one => one.CompletedAt) ?? stray.InvokedAt;
        return new HistoryJudgement(new HistoryFault(
            $"{model.Describe(stray)} of {stray.Client} does not fit after {Counted.Of(culprit.Order.Count, "operation")} on "
            + $"{culprit.Object ?? "all keys"}: no order explains all answers.",
            at));
    }

    private Judgement JudgementOf(IEnumerable<HistoryOperation> operations, LinearizabilityOptions limits)
    {
        var history = new History([.. operations]);
        return new Judgement(new FileHistory(history, []), model, LinearizabilityChecker.Check(history, model, limits), "");
    }

    /// <summary>The search stops at the smallest broken key. Others are tried on what had happened before its impossible answer.</summary>
    private string? FirstBrokenKey(Judgement judged, LinearizabilityOptions limits)
    {
        var (watch, key) = (Stopwatch.StartNew(), judged.Result.Culprit!.Object);
        while (judged.Result.Culprit is { Object: { } broken, Broken.Operation: var place } && watch.Elapsed < TimeForFirst)
        {
            var at = judged.Operations[place].CompletedAt;
            judged = JudgementOf(
                judged.Operations.Where(one => one.InvokedAt < at && model.ObjectOf(one) != broken)
                    .Select(one => one is { Outcome: Outcome.Ok } && one.CompletedAt >= at
                        ? one with { Outcome = Outcome.Unknown, Reply = null } : one),
                limits with { TimeLimit = TimeForFirst });
            key = judged.Result.Culprit?.Object ?? key;
        }

        return key;
    }

    /// <summary>Any answer is right for these, so they are no evidence.</summary>
    private static bool MayBeStale(object command) => command is KvCommand asked && KvStore.Instance.AccessOf(asked) == Access.StaleRead;

    private HistoryOperation Translate(HistoryOperation operation) =>
        operation.Command is Translated(var command) ? operation with { Command = command } : translate?.Invoke(operation) ?? operation;

    private bool IsJudged(HistoryOperation operation) => commands.IsInstanceOfType(Translate(operation).Command);

    /// <summary>A command in a shortened history, which must not be translated twice.</summary>
    private sealed record Translated(object Command);

    private sealed class Factory(Func<HistoryOperation, HistoryOperation>? translate) : HistoryGuarantee.Linearizable.IVisitor<LinearizabilityJudge>
    {
        public LinearizabilityJudge Visit<TState, TCommand, TReply>(IStateMachine<TState, TCommand, TReply> machine)
            where TState : notnull
            where TCommand : notnull
            where TReply : notnull =>
            new(
                machine is KvStore ? KvStoreModel.Instance : new StateMachineModel<TState, TCommand, TReply>(machine.GetType().Name, "", machine),
                typeof(TCommand), translate);
    }
}
