using System.Collections.Immutable;
using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Makes the actors of a plug-in slow, whatever its class: their mailboxes are suspended, and opened for a moment after each delay. Safe
/// for any thread.
/// </summary>
/// <param name="belongs">Whether an actor of this class, or of one that derives from it, is the plug-in's.</param>
public sealed class SlowActors(Func<Type, bool> belongs)
{
    private static readonly TimeSpan Open = TimeSpan.FromMilliseconds(10);

    private ImmutableList<ActorRefWithCell> _actors = [];
    private TimeSpan _delay;
    private long _version;
    private long _struck;

    /// <summary>The messages that had to wait.</summary>
    public long Struck => Interlocked.Read(ref _struck);

    public static SlowActors OfSnapshots() => new(type => type.FullName == "Akka.Persistence.Snapshot.SnapshotStore");

    public static SlowActors OfQueries() => new(type => type.Namespace?.Split('.') is ["Akka", "Persistence", .. var rest]
        && (rest.Contains("Query") || rest.Contains("Queries")));

    public void Hear(ActorStarted started)
    {
        for (var type = started.ActorType; type is not null; type = type.BaseType)
        {
            if (belongs(type) && started.Subject is ActorRefWithCell actor)
            {
                ImmutableInterlocked.Update(ref _actors, all => all.RemoveAll(one => one.Underlying.IsTerminated).Add(actor));
                return;
            }
        }
    }

    /// <param name="delay">Zero ends the fault.</param>
    public void Set(TimeSpan delay)
    {
        if (delay != _delay)
        {
            _delay = delay;
            _ = Hold(delay, Interlocked.Increment(ref _version));
        }
    }

    private async Task Hold(TimeSpan delay, long version)
    {
        while (delay > TimeSpan.Zero && version == Interlocked.Read(ref _version))
        {
            var held = _actors;
            held.ForEach(actor => actor.Suspend());
            await Task.Delay(delay).ConfigureAwait(false);
            Interlocked.Add(ref _struck, held.Sum(actor => actor.Underlying.NumberOfMessages));
            held.ForEach(actor => actor.Resume());
            await Task.Delay(Open).ConfigureAwait(false);
        }
    }
}
