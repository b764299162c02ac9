using ActorLab.Cluster;

namespace ActorLab.Programs;

/// <summary>From harmless to worst.</summary>
public enum MishapKind
{
    /// <summary>Worth knowing, but no verdict.</summary>
    Warning,

    /// <summary>A node wrote what the network cannot carry.</summary>
    Protocol,

    /// <summary>A node did not start, or did not answer <c>init</c>.</summary>
    Start,
}

/// <summary>Something that a program did wrong, as a sentence.</summary>
public sealed record Mishap(MishapKind Kind, string Node, string Sentence)
{
    /// <summary>In microseconds since the Unix epoch.</summary>
    public long At { get; } = TraceRing.Now;
}
