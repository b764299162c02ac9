namespace ActorLab.Core;

/// <summary>Puts traitors into a scenario.</summary>
public static class Traitors
{
    /// <summary>
    /// Returns the scenario with one role replaced by a traitor. The traitor has the role's inbox, disk and keys, and sends when a loyal
    /// role would, but chooses what to say. Properties are about loyal roles, so they do not see its state.
    /// </summary>
    /// <typeparam name="TMessage">The messages that it may falsify. It sends all others, such as answers to clients, unchanged.</typeparam>
    /// <param name="scenario">A scenario without reliable links. Add those to the loyal roles afterwards.</param>
    /// <param name="where">The address of the role to replace.</param>
    /// <param name="lies">The false messages that it may send.</param>
    /// <param name="betrayal">How it chooses between the truth, lies and silence.</param>
    /// <exception cref="ArgumentException">The role is wrapped in a reliable link.</exception>
    public static Scenario WithTraitor<TMessage>(
        this Scenario scenario, Address where, Lies<TMessage> lies, Betrayal betrayal = Betrayal.Anything)
        where TMessage : class => Among(scenario, [where], lies, betrayal, isSure: true);

    /// <summary>
    /// Returns the scenario with up to <paramref name="most"/> of its roles as traitors. Each role learns whether it is one when it boots.
    /// The checker tries every choice of traitors, and a simulated run draws one.
    /// </summary>
    /// <inheritdoc cref="WithTraitor{TMessage}"/>
    /// <param name="scenario">A scenario without reliable links and without an assumption of its own.</param>
    /// <param name="most">The maximum number of traitors.</param>
    /// <param name="lies">The false messages that they may send.</param>
    /// <param name="betrayal">How they choose between the truth, lies and silence.</param>
    public static Scenario WithTraitors<TMessage>(
        this Scenario scenario, int most, Lies<TMessage> lies, Betrayal betrayal = Betrayal.Anything)
        where TMessage : class =>
        Among(scenario, scenario.Placements.Select(placement => placement.Address).ToSet(), lies, betrayal, isSure: false) with
        {
            Assumption = new Assumption(
                $"at most {Counted.Of(most, "role is a traitor", "roles are traitors")}",
                world => world.Addresses.Count(address => world.StateAt(address) is TraitorState) <= most),
        };

    private static Scenario Among<TMessage>(Scenario scenario, Set<Address> places, Lies<TMessage> lies, Betrayal betrayal, bool isSure)
        where TMessage : class
    {
        foreach (var place in places)
        {
            if (scenario.RoleAt(place).StateType.IsAssignableTo(typeof(IWrapped)))
            {
                throw new ArgumentException($"{place} has a reliable link around it, and a traitor would lie to its own link: take the scenario without links.");
            }
        }

        return scenario with
        {
            Placements = [.. scenario.Placements.Select(placement => !places.Contains(placement.Address) ? placement : placement with
            {
                Role = new TraitorBinding(
                    placement.Role, betrayal, isSure, (to, said) => said is TMessage truth ? lies(to, truth) : null,
                    scenario.Placements.Select(other => other.Address).Where(other => other != placement.Address).ToSeq()),
            })],
            Interchangeable = betrayal == Betrayal.TwoFaced ? []
                : isSure ? scenario.Interchangeable.Where(node => !places.Any(place => place.Node == node)).ToSet()
                : scenario.Interchangeable,
            Normalisation = scenario.Normalisation is { } numbers ? Through(numbers) : null,
            RoundsCommute = false, // a loyal role may make no difference between two orders of messages, and a liar does
        };
    }

    /// <summary>Numbers that grow for ever grow in what a traitor remembers too.</summary>
    private static Normalisation Through(Normalisation numbers) => new(
        value => value is TraitorState traitor
            ? traitor.Heard.Add(traitor.Mask).Select(numbers.Least).Min()
            : numbers.Least(value),
        (value, by) => value is TraitorState traitor
            ? new TraitorState(numbers.Shift(traitor.Mask, by), traitor.Heard.Select(message => numbers.Shift(message, by)).ToSeq())
            : numbers.Shift(value, by));
}
