namespace ActorLab.Core;

/// <summary>
/// Something that a property assumes, and that a user can make false. The property is judged all the same. If it then fails, the headline
/// names the premise. To leave such runs out instead, use <see cref="Scenario.Assumption"/>.
/// </summary>
/// <param name="Claim">Such as <c>no node lies</c>.</param>
/// <param name="Breach">
/// Given the world in which the property fails and the faults before it, returns a clause that can follow "because"; null if the premise
/// is true.
/// </param>
public sealed record Premise(string Claim, Func<IWorld, FaultsSoFar, string?> Breach)
{
    public static Premise DurableDisks { get; } = new(
        "disks keep what they have acknowledged",
        (_, faults) => faults.DisksForgot ? "a disk forgot a write that it had acknowledged, and it assumes that none does" : null);

    public static Premise ReliableNetwork { get; } = new(
        "no message between running nodes is lost",
        (_, faults) => faults.LostMessages ? "a message between running nodes was lost, and it assumes that none is" : null);

    public static Premise BoundedClocks { get; } = new(
        "clocks keep their error bound",
        (_, faults) => faults.WrongClocks is [var node, ..]
            ? $"the clock of {node} was off by more than its error bound, and it assumes that none is"
            : null);

    /// <summary>The usual model: nodes may crash and recover from their disks, but none lies.</summary>
    public static Seq<Premise> CrashFaults { get; } = [AtMostTraitors(0), DurableDisks];

    /// <summary>At most this many nodes have a traitor or a turncoat in the place of a role.</summary>
    public static Premise AtMostTraitors(int max) => new(
        max == 0 ? "no node lies" : $"at most {Counted.Of(max, "node lies", "nodes lie")}",
        (world, _) =>
        {
            var nodes = world.Addresses.ToLookup(address => address.Node, address => ReliableLinks.RoleState(world.StateAt(address)));
            var traitors = nodes.Count(states => states.Any(state => state is TraitorState or TurncoatState));
            return TooManyFaulty(traitors, nodes.Count, "nodes", max);
        });

    /// <summary>A premise that the scenario's parameters decide, such as a number of nodes.</summary>
    public static Premise OfSetting(string claim, bool isTrue, string breach) => new(claim, (_, _) => isTrue ? null : breach);

    /// <summary>A clause such as <c>2 of 4 generals are faulty, and it tolerates 1</c>; null if they are not too many.</summary>
    public static string? TooManyFaulty(int faulty, int all, string plural, int max) => faulty <= max
        ? null
        : $"{faulty} of {all} {plural} {(faulty == 1 ? "is" : "are")} faulty, and it tolerates {(max == 0 ? "none" : max)}";
}

/// <summary>The faults that have struck a run, as far as its host knows them.</summary>
public sealed record FaultsSoFar
{
    /// <summary>The nodes that have crashed or been paused, even if they run again.</summary>
    public Set<NodeId> Stopped { get; init; }

    /// <summary>The nodes whose clocks have been off by more than their error bound.</summary>
    public Set<NodeId> WrongClocks { get; init; }

    /// <summary>Whether the network has lost a message. One that found its receiver down does not count.</summary>
    public bool LostMessages { get; init; }

    /// <summary>Whether the network has made a second copy of a message.</summary>
    public bool RepeatedMessages { get; init; }

    /// <summary>Whether a disk has lost a write that it had acknowledged.</summary>
    public bool DisksForgot { get; init; }
}
