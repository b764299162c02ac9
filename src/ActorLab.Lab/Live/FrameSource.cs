using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A scenario that the live page offers.</summary>
internal sealed record ScenarioOffer(string Name, string Summary, string? FirstCommand);

/// <summary>The part of the live page that depends on the kind of node.</summary>
internal abstract class FrameSource
{
    /// <summary>Whether the nodes record turns, which <see cref="LiveJudge"/> replays.</summary>
    public virtual bool HasTurns => false;

    /// <summary>Whether the nodes record an application's messages, which <see cref="LiveMessages"/> reads.</summary>
    public bool RecordsMessages { get; init; }

    /// <summary>Does one operation of the steady load; null if each scenario describes its own load.</summary>
    public virtual Func<Task<bool>>? OwnLoad => null;

    /// <summary>Whether the last frame had activity that the nodes' glimpses do not show.</summary>
    public bool IsBusy { get; protected set; }

    public virtual IEnumerable<ScenarioOffer> Offers =>
        AlgorithmIndex.Forms.Select(form => new ScenarioOffer(form.Name, form.Summary, form.FirstCommand));

    /// <summary>Asks the nodes for what the next frame needs besides their glimpses.</summary>
    public virtual IEnumerable<Task> Ask(CancellationToken stopped) => [];

    /// <summary>Adds the scenarios to a frame that has the processes and the faults.</summary>
    public abstract Frame Complete(Frame frame, IReadOnlyList<NodeWatch> nodes, OutputWriter news);

    /// <summary>The diagram of a scenario's last messages, or of those that broke a property.</summary>
    /// <exception cref="Console.CommandFailed">There is nothing to draw.</exception>
    public abstract Task<Picture> Draw(ScenarioPlan plan, string? property, CancellationToken stopped);

    /// <summary>The present state of an actor such as <c>n1/server</c>. Its scenario may be left out if no other has that actor.</summary>
    /// <exception cref="Console.BadInput">There is no such actor.</exception>
    /// <exception cref="Console.CommandFailed">Its state cannot be read.</exception>
    public abstract Task<ActorDetails> Inspect(string? scenario, string actor, CancellationToken stopped);
}
