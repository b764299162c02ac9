using System.Text.Json;

namespace ActorLab.Programs;

public enum PartyKind
{
    Node,
    Service,
    Client,
}

/// <summary>One who has a name on the network.</summary>
public sealed class Party(string name, PartyKind kind)
{
    public string Name => name;

    public PartyKind Kind => kind;

    /// <summary>The name as a JSON string.</summary>
    public byte[] Quoted { get; } = JsonSerializer.SerializeToUtf8Bytes(name);

    public override string ToString() => name;
}
