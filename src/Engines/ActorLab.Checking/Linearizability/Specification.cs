namespace ActorLab.Checking;

/// <summary>
/// The sequential behaviour of one object, such as a register or one key of a store. States and kinds of operations are small integers, so
/// that a search can compare and store them cheaply. A kind stands for a command together with its reply, and equal states have the same
/// number.
/// </summary>
public abstract class Specification
{
    /// <summary>Stands for no state or no kind, as when a reply is impossible in a state.</summary>
    public const int None = -1;

    public abstract int Initial { get; }

    /// <summary>
    /// Returns the state after an operation of this kind, or <see cref="None"/> if its reply is impossible in the given state.
    /// </summary>
    public abstract int Step(int state, int kind);

    /// <summary>Whether operations of this kind never change the state, such as a read or a failed compare-and-set.</summary>
    public abstract bool Observes(int kind);

    /// <summary>Formats a state for display.</summary>
    public abstract string Describe(int state);

    /// <summary>
    /// Whether this specification provides the four hints that let a search give up early. Each may err in one direction only:
    /// <see cref="Demands"/>, <see cref="Leads"/> and <see cref="Grows"/> may be true too often, and <see cref="Overwrites"/> may return
    /// <see cref="None"/> too often.
    /// </summary>
    public virtual bool HasForesight => false;

    /// <summary>Whether operations of this kind are possible in some states only; false if they are possible in all.</summary>
    public virtual bool Demands(int kind) => true;

    /// <summary>
    /// Returns the state that this kind always leaves, whatever the state before; <see cref="None"/> if that depends on the state.
    /// </summary>
    public virtual int Overwrites(int kind) => None;

    /// <summary>
    /// Whether zero or more operations that do not overwrite could lead from this state to one in which the kind is possible.
    /// </summary>
    public virtual bool Leads(int state, int kind) => true;

    /// <summary>
    /// Whether applying <paramref name="kind"/>, which does not overwrite, gives a state that can lead to one in which
    /// <paramref name="goal"/> is possible.
    /// </summary>
    public virtual bool Grows(int state, int kind, int goal) => Step(state, kind) is var next and not None && Leads(next, goal);
}
