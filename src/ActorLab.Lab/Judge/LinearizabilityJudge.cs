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

    public override HistoryWatch Follow(TimeSpan timePerSearch) => new(
        Property with { Judge = history => Judge(history, new() { TimeLimit = timePerSearch, MemoryBytes = 64 << 20 }) },
        operation => (translate?.Invoke(operation) ?? operation) is var one && commands.IsInstanceOfType(one.Command) ? model.ObjectOf(one) : "");

    public HistoryJudgement Judge(History history, LinearizabilityOptions limits)
    {
        history = new History([.. history.Operations.Select(translate ?? (one => one)).Where(one => commands.IsInstanceOfType(one.Command))]);
        var result = LinearizabilityChecker.Check(history, model, limits);
        if (result.Culprit is not { Broken: { } broken } culprit)
        {
            return new HistoryJudgement(null, result.Verdict == LinearizabilityVerdict.Linearizable ? null : result.Reason ?? "The judge did not finish.");
        }

        // What was open when the stray answer came counts with the answer that it got later.
        var stray = history.Operations[broken.Operation];
        var at = history.Operations.Where(one => one.InvokedAt <= stray.CompletedAt).Max(one => one.CompletedAt) ?? stray.InvokedAt;
        return new HistoryJudgement(new HistoryFault(
            $"{model.Describe(stray)} of {stray.Client} does not fit after {Counted.Of(culprit.Order.Count, "operation")} on "
            + $"{culprit.Object ?? "all keys"}: no order explains all answers.",
            at));
    }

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
