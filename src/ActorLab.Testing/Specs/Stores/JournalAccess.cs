using System.Collections.Immutable;
using ActorLab.Core;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorLab.Testing;

/// <summary>The fault of one node's journal.</summary>
internal sealed record JournalTrouble
{
    public bool Fails { get; init; }

    public bool Stores { get; init; } = true;

    public TimeSpan Delay { get; init; }

    /// <summary>Ends the node at its next write; null if it lives on.</summary>
    public Func<ActorSystem, Task>? Exit { get; init; }
}

/// <summary>One actor system's way to the spec's journals, with the faults that the conductor puts on it.</summary>
internal sealed class JournalAccess(SpecStores stores, NodeId node) : Setup
{
    /// <summary>As in a lab: long enough for a reply that did not wait for the write to reach its client.</summary>
    private static readonly TimeSpan ExitAfter = TimeSpan.FromMilliseconds(200);

    /// <summary>The fault that is ending this node. The node's next start is free of it.</summary>
    private volatile JournalTrouble? _fatal;

    public SpecStores Stores => stores;

    public static JournalAccess Of(ActorSystem system) => system.Settings.Setup.Get<JournalAccess>().Value;

    /// <summary>Returns the fault in force, unless that is a failure.</summary>
    /// <exception cref="IOException">The journal fails.</exception>
    public JournalTrouble Connect()
    {
        var trouble = stores.Troubles.GetValueOrDefault(node) ?? new JournalTrouble();
        return trouble.Fails ? throw new IOException("The spec makes this journal fail.") : trouble;
    }

    /// <summary>Runs a write under the fault in force. Returns its rejections, or null if there are none.</summary>
    public async Task<IImmutableList<Exception>> Write(
        ActorSystem system, Func<Task<IImmutableList<Exception>>> write, CancellationToken cancellationToken)
    {
        var trouble = _fatal ?? Connect();
        if (trouble.Exit is not null)
        {
            _fatal = trouble;
            stores.Troubles.TryRemove(KeyValuePair.Create(node, trouble));
        }

        var rejections = trouble.Stores ? await write().ConfigureAwait(false) : null;
        if (trouble.Exit is { } exit)
        {
            await Task.Delay(ExitAfter, CancellationToken.None).ConfigureAwait(false);
            await exit(system).ConfigureAwait(false);
            throw new IOException("The node has exited.");
        }

        await Task.Delay(trouble.Delay, cancellationToken).ConfigureAwait(false);
        return rejections!;
    }
}
