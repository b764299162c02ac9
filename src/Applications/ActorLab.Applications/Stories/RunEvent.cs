using ActorLab.Agent;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Something that a story or a picture may show.</summary>
/// <param name="At">On <see cref="Cluster.TraceRing.Now"/>'s clock, which is the run's.</param>
/// <param name="Where">A node, an actor, or both with a space between them; empty for a fault.</param>
/// <param name="Kind">How a picture draws it.</param>
/// <param name="What">A clause, or a message of the user's, which is asked for its text only after the run.</param>
internal sealed record RunEvent(long At, string Where, TraceKind Kind, object What)
{
    /// <summary>The other end of a message.</summary>
    public string? Peer { get; init; }

    /// <summary>The same object for the sending and the arrival of a message.</summary>
    public object? Identity { get; init; }

    /// <summary>The entity or singleton that starts or stops; null for other events.</summary>
    public string? Actor { get; init; }

    /// <summary>Whether it is a request to a service or the database. The story tells those if it tells the operations.</summary>
    public bool IsOfService { get; init; }

    /// <summary>Of a statement: the tables that its transaction names.</summary>
    public IReadOnlyList<string> Tables { get; init; } = [];

    /// <summary>The user's line, if it is known, and then the line that has called it.</summary>
    public IReadOnlyList<Seeded.SourceLine> Sources { get; init; } = [];

    /// <summary>The cuts from here on; null if they do not change.</summary>
    public Set<Link>? Cuts { get; init; }

    /// <summary>Whether the story tells it. A picture shows all.</summary>
    public bool IsInStory { get; init; }

    /// <summary>The start or the end of an entity or singleton.</summary>
    public static RunEvent OfLife(string node, AgentEvent told) =>
        new(told.At, node, TraceKind.Note, $"{told.Subject} {(told.Kind == AgentEventKind.Started ? "starts" : "stops")} on {node}")
        {
            Actor = told.Subject,
        };
}
