using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// The model that a history is checked against. It assigns operations to objects, which are judged separately, because a history is
/// linearizable if and only if each object's part is (Herlihy and Wing 1990, locality; Horn and Kroening 2015, P-compositionality).
/// </summary>
public abstract class HistoryModel
{
    /// <summary>The built-in models that belong to no algorithm: register, CAS register, key-value store, mutex and queue.</summary>
    public static IReadOnlyList<HistoryModel> Textbook =>
        [ValueModel.Register, ValueModel.CasRegister, ValueModel.KeyValue, MutexModel.Instance, QueueModel.Instance];

    /// <summary>The name on the command line, such as <c>cas-register</c>.</summary>
    public abstract string Name { get; }

    /// <summary>A short description of the operations and the initial state.</summary>
    public abstract string Summary { get; }

    /// <summary>
    /// Returns the key of the object that an operation accesses. Null means that it may access any, so the history cannot be split.
    /// </summary>
    public virtual string? ObjectOf(HistoryOperation operation) => "";

    /// <summary>Builds the specification of one object, and assigns a kind to each operation on it.</summary>
    /// <param name="operations">The object's successful operations and those of unknown outcome.</param>
    /// <param name="kinds">
    /// Receives each operation's kind, or <see cref="Specification.None"/> for one that is always possible and changes nothing.
    /// </param>
    /// <exception cref="ArgumentException">The model does not support one of the operations.</exception>
    public abstract Specification Specify(ReadOnlySpan<HistoryOperation> operations, Span<int> kinds);

    /// <summary>The operation in a few words, such as <c>write 3</c> or <c>read: 4</c>.</summary>
    public abstract string Describe(HistoryOperation operation);

    protected ArgumentException Unknown(HistoryOperation operation) => new(
        $"{operation.Client}'s operation {operation.Number} is {operation.Command} with {operation.Reply ?? "no reply"}, "
        + $"which the model {Name} does not have.");
}
