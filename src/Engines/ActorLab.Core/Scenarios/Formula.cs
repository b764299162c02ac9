namespace ActorLab.Core;

/// <summary>
/// A linear temporal logic formula over behaviours, which are infinite sequences of worlds. A world may repeat forever (stuttering) unless
/// fairness forces a step. Formulas can be nested and combined freely.
/// </summary>
public abstract record Formula
{
    private Formula()
    {
    }

    /// <summary>A state predicate: it holds for a behaviour if it is true in the behaviour's first world.</summary>
    public sealed record Now(string Name, Func<IWorld, bool> Holds) : Formula;

    public sealed record Not(Formula Of) : Formula;

    public sealed record And(Formula Left, Formula Right) : Formula;

    public sealed record Or(Formula Left, Formula Right) : Formula;

    /// <summary>The inner formula holds now and at every later point.</summary>
    public sealed record Always(Formula Of) : Formula;

    /// <summary>The inner formula holds now or at some later point.</summary>
    public sealed record Eventually(Formula Of) : Formula;

    public static Formula operator !(Formula formula) => new Not(formula);

    public static Formula operator &(Formula left, Formula right) => new And(left, right);

    public static Formula operator |(Formula left, Formula right) => new Or(left, right);

    public Formula Implies(Formula other) => new Or(new Not(this), other);

    /// <summary>Whenever this holds, the other holds then or later.</summary>
    public Formula LeadsTo(Formula other) => new Always(Implies(new Eventually(other)));

    public static Formula AlwaysEventually(Formula of) => new Always(new Eventually(of));

    public static Formula EventuallyAlways(Formula of) => new Eventually(new Always(of));
}
