using ActorLab.Core;

namespace ActorLab.Algorithms.Register;

/// <summary>What a user asks for: a write, or a read if there is no value.</summary>
public sealed record RegisterCommand(string? Value)
{
    public override string ToString() => Value is null ? "read" : $"write {Value}";
}

/// <summary>What the register holds, which is also the answer to every operation.</summary>
/// <param name="Version">The number of writes so far.</param>
/// <param name="Value">Null before the first write.</param>
internal sealed record Contents(long Version, string? Value)
{
    public override string ToString() => Value is null ? "nothing" : $"{Value} (version {Version})";
}

/// <summary>What clients and servers say to each other.</summary>
internal abstract record RegisterMessage : ISharedMessage
{
    public sealed record Request(long Number, string? Value) : RegisterMessage;

    public sealed record Reply(long Number, Contents Contents) : RegisterMessage;

    public string Label => this switch
    {
        Request request => $"{new RegisterCommand(request.Value)}",
        _ => $"answer: {((Reply)this).Contents}",
    };
}

/// <summary>One server's copy of the register. It is small, so servers send each other all of it instead of a log.</summary>
/// <param name="Contents">The value.</param>
/// <param name="LastWrites">The number of each client's last write, so that a request that is repeated takes effect once.</param>
internal sealed record RegisterCopy(Contents Contents, Map<NodeId, long> LastWrites)
{
    public static readonly RegisterCopy Empty = new(new Contents(0, null), default);

    public long Version => Contents.Version;

    /// <summary>A client has one request at a time, so nobody waits for one that is older than its last write.</summary>
    public RegisterCopy After(Address client, RegisterMessage.Request request) =>
        request.Value is null || request.Number <= LastWrites.FindOr(client.Node, 0)
            ? this
            : new(new Contents(Version + 1, request.Value), LastWrites.Set(client.Node, request.Number));
}
