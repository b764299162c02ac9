namespace ActorLab.Core;

/// <summary>The state of a role while it follows a <see cref="TraitorStrategy"/>. Properties of loyal roles do not see into it.</summary>
/// <param name="Mask">The state that a loyal role would have in its place.</param>
/// <param name="Strategy">The strategy's name.</param>
/// <param name="Victims">
/// How often it deceived each role, and the last lie. Null for a traitor from the start, because counting would multiply the
/// checker's worlds.
/// </param>
public sealed record TurncoatState(object Mask, string Strategy, Map<Address, (long Count, string Last)>? Victims)
{
    /// <summary>The role's own state, whether it is loyal or not.</summary>
    public static object Unmask(object state) => (state as TurncoatState)?.Mask ?? state;
}
