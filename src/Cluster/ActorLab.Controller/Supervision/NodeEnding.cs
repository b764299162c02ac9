using ActorLab.Cluster;

namespace ActorLab.Controller;

public enum EndedBy
{
    Lab,
    Resolver,

    /// <summary>Another member of the Akka cluster has marked the node as down.</summary>
    Member,
}

/// <summary>Who ended a node's process on purpose, and why.</summary>
public sealed record NodeEnding(EndedBy By, string Sentence)
{
    /// <summary>The short form, for a list of nodes.</summary>
    public string Summary => By switch
    {
        EndedBy.Lab => "ended by the lab",
        EndedBy.Resolver => "ended by the split-brain resolver",
        _ => "ended by the Akka cluster",
    };

    /// <summary>Reads the line that a node prints last when it was marked as down. Null for any other line.</summary>
    public static NodeEnding? In(string line) =>
        line.Contains(Downing.ByResolver, StringComparison.Ordinal) ? new(EndedBy.Resolver, line)
        : line.Contains(Downing.ByMember, StringComparison.Ordinal) ? new(EndedBy.Member, line)
        : null;
}
