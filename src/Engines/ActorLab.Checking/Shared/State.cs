using ActorLab.Checking.Kernel;

namespace ActorLab.Checking;

/// <summary>
/// The values of a model's variables in one world. To read one, use the state as the index of a <see cref="Variable{T}"/> or
/// <see cref="Table{K,T}"/>.
/// </summary>
public abstract class State
{
    internal State(ValueTable[] values) => Values = values;

    /// <summary>What the numbers in the slots stand for, by variable.</summary>
    internal ValueTable[] Values { get; }

    internal abstract int Read(int slot);

    /// <exception cref="InvalidOperationException">This is no step: properties and constraints only read.</exception>
    internal virtual void Write(int slot, int value) =>
        throw new InvalidOperationException("Only a step may assign to a variable.");
}

/// <summary>
/// One atomic step of a model. Assignments are visible to later reads in the same step. The step's body must depend only on variables read
/// through this object, because it runs only once for each combination of the values it reads.
/// </summary>
public sealed class ModelStep : State
{
    private static readonly Blocked NotNow = new();

    private readonly Func<int, int> _source;
    private readonly List<int> _reads;
    private readonly ChoicePath _choices;
    private readonly List<(int Slot, int Value)> _writes = [];

    internal ModelStep(ValueTable[] values, Func<int, int> source, List<int> reads, ChoicePath choices)
        : base(values) =>
        (_source, _reads, _choices) = (source, reads, choices);

    internal IReadOnlyList<(int Slot, int Value)> Writes => _writes;

    /// <summary>Enables the step only if the condition is true, like <c>await</c> in PlusCal or an unprimed conjunct in TLA+.</summary>
    public void Await(bool condition)
    {
        if (!condition)
        {
            throw NotNow;
        }
    }

    /// <summary>
    /// Enables the step if any of the conditions is true, and generates one step for each that is. TLC treats a disjunction the same way;
    /// it affects only the count of generated worlds.
    /// </summary>
    public void AwaitAny(params ReadOnlySpan<bool> conditions)
    {
        var holding = 0;
        foreach (var condition in conditions)
        {
            holding += condition ? 1 : 0;
        }

        Choose(Enumerable.Range(0, holding));
    }

    /// <summary>
    /// Picks an option nondeterministically, like <c>with</c> and <c>either</c> in PlusCal. With no options, the step is disabled.
    /// </summary>
    public T Choose<T>(IEnumerable<T> options)
    {
        var list = options as IReadOnlyList<T> ?? [.. options];
        Await(list.Count > 0);
        return list[list.Count == 1 ? 0 : _choices.Next(list.Count)];
    }

    /// <summary>Asserts a claim. If the condition is false, the check fails and shows the path to this step.</summary>
    /// <exception cref="Core.InvariantViolation">The claim is false.</exception>
    public void Assert(bool condition, string claim) => Core.Invariant.Require(condition, claim);

    internal override int Read(int slot)
    {
        for (var i = 0; i < _writes.Count; i++)
        {
            if (_writes[i].Slot == slot)
            {
                return _writes[i].Value;
            }
        }

        if (!_reads.Contains(slot))
        {
            _reads.Add(slot);
        }

        return _source(slot);
    }

    internal override void Write(int slot, int value)
    {
        var known = _writes.FindIndex(write => write.Slot == slot);
        if (known >= 0)
        {
            _writes[known] = (slot, value);
        }
        else
        {
            _writes.Add((slot, value));
        }
    }

    /// <summary>The step is not possible: no error, so nobody but the engine sees it.</summary>
    internal sealed class Blocked : Exception;
}
