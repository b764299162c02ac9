using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>The command <c>decide</c>.</summary>
/// <param name="Inputs">Of n1, n2 and so on. Further nodes take no part.</param>
/// <param name="T">How many faulty processes to tolerate.</param>
/// <param name="IsByzantine">Protocol B instead of A.</param>
/// <param name="Traitors">The strategy of each node that lies.</param>
public sealed record Decide(Seq<int> Inputs, int T, bool IsByzantine, Map<NodeId, string> Traitors)
{
    public Set<NodeId> Nodes => NodeId.Range(Inputs.Count);

    public Set<NodeId> Loyal => Nodes.Except(Traitors.Keys);

    public int InputOf(NodeId node) => Inputs[Nodes.CountBefore(node)];

    public bool IsLoyalInput(int value) => Loyal.Any(node => InputOf(node) == value);
}

/// <summary>One run of the protocol, numbered by the node that was asked for it.</summary>
public sealed record Instance(NodeId Convener, long Number, Decide Plan);

public sealed record Decision(int Value, int Round);

/// <summary>The answer to <see cref="Decide"/>: what the loyal processes decided, as far as the convener has heard.</summary>
public sealed record Tally(Decide Plan, Map<NodeId, Decision> Decisions)
{
    internal Set<int> Values => Decisions.Values.Select(decision => decision.Value).ToSet();

    internal bool HasAgreement => Values.Count <= 1;

    internal bool HasValidity => Values.All(Plan.IsLoyalInput);
}

/// <summary>Each message carries its instance, so the first one to arrive makes a node join.</summary>
public abstract record HostMessage(Instance Instance)
{
    public sealed record Step(Instance Instance, BenOrMessage Message) : HostMessage(Instance)
    {
        /// <summary>Diagrams name a message by its first word, so that is the paper's type.</summary>
        public override string ToString() => $"{Canonical.Text(Message)} of {Instance.Convener}#{Instance.Number}";
    }

    /// <summary>Asks for the messages from a step on; null asks only for the decision.</summary>
    public sealed record Resend(Instance Instance, Position? From) : HostMessage(Instance);

    /// <summary>For the convener's answer. No process acts on it.</summary>
    public sealed record Decided(Instance Instance, Decision Decision) : HostMessage(Instance);

    /// <summary>The canonical text uses a case's own <c>ToString</c> only if its base has one too.</summary>
    public override string ToString() => $"{GetType().Name} of {Instance.Convener}#{Instance.Number}";
}

/// <summary>The last instance of each convener that this node joined. After a crash it stays out of those, having forgotten what it said.</summary>
public sealed record HostDisk(Map<NodeId, long> Joined);

/// <summary>A node's part in an instance.</summary>
/// <param name="Instance">Which one.</param>
/// <param name="Process">The protocol's state.</param>
/// <param name="Said">What the process broadcast, before any lying.</param>
/// <param name="TicksLeft">For how long it goes on asking for lost messages.</param>
public sealed record Part(Instance Instance, BenOrState Process, Seq<BenOrMessage> Said, int TicksLeft)
{
    public string? Strategy { get; init; }

    /// <summary>The nodes that it lied to.</summary>
    public Set<NodeId> Victims { get; init; }

    /// <summary>A process that decides also sends the messages of the next round.</summary>
    public int Round => Process.At?.Round ?? Said.Last.Content().Position.Round - 1;

    public Decision? Decision => Strategy is null && Process.Disk.Decided is { } value ? new Decision(value, Round) : null;

    public bool IsWaiting => Process.At is { Round: < Host.MaxRounds } && TicksLeft > 0;
}

/// <summary>A user who waits for an answer.</summary>
public sealed record Caller(long Operation, int TicksLeft, Tally Tally);

/// <param name="Disk">What survives a crash.</param>
/// <param name="Parts">By convener.</param>
/// <param name="Latest">The convener of the instance that it joined last.</param>
/// <param name="Caller">Of its own instance.</param>
public sealed record HostState(HostDisk Disk, Map<NodeId, Part> Parts, NodeId? Latest, Caller? Caller) : IOnDisk<HostDisk>;
