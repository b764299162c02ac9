using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Judges the runs of a replicated state machine.</summary>
/// <param name="model">The state machine.</param>
/// <param name="commands">The type of its commands. Other operations, such as changes of membership, are left out.</param>
/// <param name="translate">See <see cref="HistoryGuarantee.Linearizable.Translate"/>.</param>
internal sealed class LinearizabilityJudge(HistoryModel model, Type commands, Func<HistoryOperation, HistoryOperation>? translate = null) : HistoryJudge(
    Mutant.Linearizability, "Every operation of a client takes effect at one moment between its invocation and its completion.")
{
    /// <summary>The key-value store has a model of its own, which judges key by key.</summary>
    public static LinearizabilityJudge OfStore { get; } = new(KvStoreModel.Instance, typeof(KvCommand));

    public HistoryModel Model => model;

    public static LinearizabilityJudge Of(HistoryGuarantee.Linearizable guarantee) => guarantee.Accept(new Factory(guarantee.Translate));

    public override HistoryJudgement Judge(History history) => Judge(history, new() { TimeLimit = TimePerRun, MemoryBytes = 256 << 20 });

    public override HistoryWatch Follow(TimeSpan timePerSearch)
    {
        var isShortened = false;
        return new(Property with { Judge = JudgeKept }, operation => IsJudged(operation) ? model.ObjectOf(Translate(operation)) : "")
        {
            Covers = operation => Translate(operation).Command is var command && commands.IsInstanceOfType(command) && !MayBeStale(command),
            Shorten = model is KvStoreModel ? Shorten : null,
        };

        HistoryJudgement JudgeKept(History history) => isShortened && history.Operations.Any(HasRevisions)
            ? new(null, "An answer to an etcd client counts all earlier writes, and the judge has forgotten the older ones.")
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
            return new HistoryJudgement(null, result.Verdict == LinearizabilityVerdict.Linearizable || result.LacksEvidence ? null : result.Reason ?? "The judge did not finish.")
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
