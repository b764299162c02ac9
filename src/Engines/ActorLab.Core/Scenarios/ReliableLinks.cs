namespace ActorLab.Core;

/// <summary>Wraps a scenario's roles in reliable links, and unwraps their states.</summary>
public static class ReliableLinks
{
    /// <summary>
    /// Returns the scenario on a network that loses, duplicates and reorders messages, with each role wrapped in a
    /// <see cref="ReliableLink{TState,TDisk,TMessage}"/>. The links are transparent: users' operations are unchanged, and properties,
    /// observers, highlights and inspectors see the roles' own states.
    /// </summary>
    public static Scenario OverReliableLinks(this Scenario scenario) => scenario with
    {
        Placements = [.. scenario.Placements.Select(placement => placement with { Role = placement.Role.OverReliableLink() })],
        Network = scenario.Network with { FifoPerLink = false, Lossy = true, Duplicating = true },
        Decision = scenario.Decision is { } decision ? state => decision(RoleState(state)) : null,
        HidesLinks = true,
        Normalisation = null, // the numbers of links cannot be shifted
    };

    /// <summary>Returns a role's own state, unwrapping its reliable link if it has one.</summary>
    public static object RoleState(object state) => state is IWrapped link ? link.Within : state;

    /// <summary>Returns a role's own state, unwrapping its reliable link if it has one; null if the state is of another type.</summary>
    public static TState? RoleState<TState>(object? state)
        where TState : class => state as TState ?? (state as IWrapped)?.Within as TState;

    /// <summary>A turn as observers and highlights read it: with states of the role itself, and what its users said to it.</summary>
    internal static Happening WithoutLink(this Happening turn) => turn.After is not IWrapped after ? turn : turn with
    {
        Input = turn.Input is Input.Deliver { Message: ICarrier { Carried: { } said } } deliver && deliver.Sender == Address.Outside
            ? deliver with { Message = said }
            : turn.Input,
        Before = turn.Before is { } before ? RoleState(before) : null,
        After = after.Within,
    };
}
