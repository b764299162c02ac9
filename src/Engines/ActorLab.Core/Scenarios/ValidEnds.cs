namespace ActorLab.Core;

/// <summary>Common values of <see cref="Scenario.ValidEnd"/>.</summary>
public static class ValidEnds
{
    /// <summary>Every world is a valid end. Use it for roles that may give up.</summary>
    public static readonly Func<IWorld, bool> Anywhere = _ => true;

    /// <summary>
    /// A world is a valid end if the temporal properties in the list hold when nothing more happens. If the list has none, every world is.
    /// </summary>
    public static Func<IWorld, bool> Fulfilling(Seq<Property> properties)
    {
        var promises = properties.OfType<Property.Temporal>().Select(property => property.Formula).ToArray();
        return world => Array.TrueForAll(promises, promise => IsTrueAtRest(promise, world));
    }

    /// <summary>In a behaviour that stays in one world for ever, what holds once holds always.</summary>
    internal static bool IsTrueAtRest(Formula formula, IWorld world) => formula switch
    {
        Formula.Now now => now.Holds(world),
        Formula.Not not => !IsTrueAtRest(not.Of, world),
        Formula.And and => IsTrueAtRest(and.Left, world) && IsTrueAtRest(and.Right, world),
        Formula.Or or => IsTrueAtRest(or.Left, world) || IsTrueAtRest(or.Right, world),
        Formula.Always always => IsTrueAtRest(always.Of, world),
        Formula.Eventually eventually => IsTrueAtRest(eventually.Of, world),
        _ => throw new NotSupportedException($"{formula.GetType().Name} is not part of formulas."),
    };
}
