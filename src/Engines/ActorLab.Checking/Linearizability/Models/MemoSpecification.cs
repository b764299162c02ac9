namespace ActorLab.Checking;

/// <summary>A specification over states of any type with value equality, whose steps are remembered.</summary>
public abstract class MemoSpecification<TState> : Specification
    where TState : notnull
{
    private readonly Numbering<TState> _states = new();
    private readonly Dictionary<long, int> _steps = [];

    public sealed override int Step(int state, int kind)
    {
        // A long hashes to the XOR of its halves, and these two numbers grow together. An odd factor spreads the keys and keeps them distinct.
        var key = (((long)state << 32) | (uint)kind) * 0x5851F42D4C957F2D;
        if (!_steps.TryGetValue(key, out var next))
        {
            _steps[key] = next = TryApply(_states[state], kind, out var after) ? NumberOf(after) : None;
        }

        return next;
    }

    public override string Describe(int state) => _states[state].ToString() ?? "";

    protected TState StateOf(int number) => _states[number];

    protected int NumberOf(TState state) => _states.Of(state);

    /// <summary>The state after an operation of the kind; false where its reply does not fit.</summary>
    protected abstract bool TryApply(TState state, int kind, out TState after);
}
