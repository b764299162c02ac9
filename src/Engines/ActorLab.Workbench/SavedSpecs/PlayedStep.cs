using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Something that happened in a run that is saved as a spec. Labs and the playground describe their runs in these terms.</summary>
/// <param name="At">In microseconds. It orders the steps, and a spec never waits for it.</param>
public abstract record PlayedStep(long At)
{
    /// <summary>Null for a command that only reads, or whose effect shows in the run's turns and faults.</summary>
    public static PlayedStep? OfCommand(long at, string palette, string command) => (palette, command) switch
    {
        ("time", "deliver" or "drop" or "duplicate" or "hold") => new LeftOut(at, $"time {command}, which acts on a single message"),
        ("message", not ("step" or "list" or "follow")) => new LeftOut(at, $"message {command}, which acts on a single message"),
        ("clocks", "skew" or "drift" or "bound") => new LeftOut(at, $"clocks {command}: all nodes have one clock"),
        (_, "crash-after") => new LeftOut(at, $"{palette} {command}: the node crashes between two steps instead"),
        ("actor", "crash") or ("cluster", "down" or "down-unreachable" or "join") or ("node", "add")
            or ("scenario", "stop") => new LeftOut(at, $"{palette} {command}"),
        _ => null,
    };

    public sealed record Fault(long At, FaultAction Action) : PlayedStep(At);

    /// <summary>A role gets a message from outside. Its number is 0 if it cannot be answered.</summary>
    public sealed record Invoked(long At, Address Role, long Number, object Command, bool IsTyped) : PlayedStep(At);

    public sealed record Completed(long At, Invoked Operation, Type? Reply) : PlayedStep(At);

    public sealed record Elected(long At, NodeId Leader) : PlayedStep(At);

    /// <summary>The properties for which the run had evidence when its first fault came.</summary>
    public sealed record Reached(long At, Seq<string> Properties) : PlayedStep(At);

    /// <summary>A step that no spec can take.</summary>
    public sealed record LeftOut(long At, string What) : PlayedStep(At);
}
