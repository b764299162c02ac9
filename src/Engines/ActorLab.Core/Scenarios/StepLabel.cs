namespace ActorLab.Core;

/// <summary>What kind of step leads from one world to the next.</summary>
public enum StepKind
{
    Boot,
    Operation,
    Deliver,
    Expire,

    /// <summary>A message is lost in the network.</summary>
    Drop,

    /// <summary>A message is duplicated.</summary>
    Duplicate,

    /// <summary>A message reaches a node that is down.</summary>
    Lost,

    /// <summary>A node crashes and loses everything but its disks.</summary>
    Crash,

    /// <summary>A node boots from its disks.</summary>
    Restart,

    /// <summary>A labelled step of a model over shared variables.</summary>
    Step,

    /// <summary>True time advances by one tick: see <see cref="PhysicalClocks"/>.</summary>
    Tick,

    /// <summary>A role's background computation finishes: see <see cref="IWork"/>.</summary>
    Finish,
}

/// <summary>Identifies a step independently of the world in which it is taken. Fairness conditions select steps by their labels.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Process">Who takes the step: a role's address, the node that crashes, or a model's process; empty if nobody does.</param>
/// <param name="Name">The message's type, the timer's name, or the label of a model's step.</param>
/// <param name="Detail">
/// The <see cref="Input"/> of a role's step, the message that was lost or duplicated, the parameter of a model's step, or null.
/// </param>
public sealed record StepLabel(StepKind Kind, string Process, string Name, object? Detail = null)
{
    public override string ToString() => Process == "" ? Name : $"{Process}: {Name}";
}
