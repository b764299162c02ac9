using ActorLab.Core;

namespace ActorLab.Algorithms.Broadcast;

/// <summary>Names a broadcast by its origin, which numbers its broadcasts from 1.</summary>
internal sealed record PacketId(NodeId Origin, long Number) : IComparable<PacketId>
{
    public int CompareTo(PacketId? other) => other is null ? 1 : (Origin, Number).CompareTo((other.Origin, other.Number));

    public override string ToString() => $"{Origin}#{Number}";
}

/// <summary>What is broadcast.</summary>
internal abstract record Content
{
    /// <summary>A user's message.</summary>
    public sealed record Post(string Text) : Content;

    /// <summary>From the sequencer of the total order: this post is the next one.</summary>
    public sealed record Next(PacketId Id) : Content;
}

/// <param name="Id">Its origin and number.</param>
/// <param name="Content">What it says.</param>
/// <param name="Past">From the causal rung up: how many packets of each process its origin had delivered.</param>
internal sealed record Packet(PacketId Id, Content Content, VectorClock Past)
{
    public override string ToString() => Content is Content.Next next ? $"next: {next.Id}" : $"\"{((Content.Post)Content).Text}\" ({Id})";
}

/// <summary>What travels on a link.</summary>
internal abstract record BroadcastMessage
{
    public sealed record Data(Packet Packet) : BroadcastMessage;

    /// <summary>Packets that the receiver has not confirmed yet.</summary>
    public sealed record Resend(Seq<Packet> Packets) : BroadcastMessage;

    /// <summary>The answer to <see cref="Resend"/>.</summary>
    public sealed record Confirm(Seq<PacketId> Ids) : BroadcastMessage;
}

/// <summary>A user's command.</summary>
public sealed record Send(string Text);
