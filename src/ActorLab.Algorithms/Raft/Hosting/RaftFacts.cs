using System.Text.Json;
using System.Text.Json.Nodes;

namespace ActorLab.Algorithms.Raft;

/// <summary>What the inspector says of a Raft server, read back from its JSON.</summary>
public sealed record RaftFacts
{
    public string Role { get; init; } = "";

    public long Term { get; init; }

    public string? VotedFor { get; init; }

    public string? Leader { get; init; }

    public long Commit { get; init; }

    public long Applied { get; init; }

    public long FirstIndex { get; init; }

    public long LastIndex { get; init; }

    public long LastTerm { get; init; }

    public long Keys { get; init; }

    public long Sessions { get; init; }

    /// <summary>Who votes, as far as this server knows.</summary>
    public string Voters { get; init; } = "";

    /// <summary>Who gets the log and does not vote.</summary>
    public string Learners { get; init; } = "";

    /// <summary>Whether it has a node among those who vote.</summary>
    public bool Votes(string node) => Voters.Split(' ').Contains(node);

    /// <summary>Whether it has a node among the learners.</summary>
    public bool Learns(string node) => Learners.Split(' ').Contains(node);

    public static RaftFacts Of(JsonObject facts) => facts.Deserialize<RaftFacts>(JsonSerializerOptions.Web)!;
}
