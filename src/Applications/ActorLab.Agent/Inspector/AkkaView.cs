using System.Globalization;
using Akka.Actor;
using Akka.Dispatch;
using Akka.Event;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>The inspector of any actor system, an application's or the lab's own: the routes under <c>/akka/</c>.</summary>
/// <remarks>
/// A snapshot reads the fields of Akka's own actors, without sending a message or starting a timer. The private members behind it are the
/// rows of <c>Compatibility/Inspected</c>. If a version of Akka.NET lacks one, that part stays blank and the node runs on. Akka announces
/// no recovery, so the next snapshot notices it, and its sequence number can include later events.
/// </remarks>
public sealed class AkkaView
{
    private const int MaxKept = 1_000;

    private readonly ExtendedActorSystem _system;
    private readonly Func<Akka.Actor.Address, string> _nameOf;
    private readonly Lock _gate = new();
    private readonly Queue<RemoteLine> _remote = new();
    private readonly Dictionary<string, long> _counts = [];
    private readonly Dictionary<(string, string), DeadLetterLine> _dead = [];
    private readonly NodeHistory? _history;
    private readonly HistorySource _source;
    private readonly Lock _reading = new();
    private SnapshotReader? _reader;
    private volatile bool _hasNewSources = true;
    private long _deadLetters;

    /// <param name="system">From now on, its dead letters and remoting events are counted.</param>
    /// <param name="nameOf">The lab's name for an address.</param>
    /// <param name="history">Where the news of its snapshots come from.</param>
    public AkkaView(ExtendedActorSystem system, Func<Akka.Actor.Address, string> nameOf, HistorySource history = HistorySource.EventStream)
    {
        _system = system;
        _nameOf = nameOf;
        _source = history;
        EventTap.On(system, Hear, typeof(DeadLetter), typeof(RemotingLifecycleEvent));
        _history = history == HistorySource.None ? null : new NodeHistory(system, nameOf);
        if (history == HistorySource.EventStream)
        {
            AkkaInternals.Telemetry.Set(system.Settings, true);
            EventTap.On(system, Remember, NodeHistory.Channels);
        }
    }

    /// <param name="since">The cursor of the last snapshot's news, 0 for all that the node remembers, or null for no news.</param>
    public NodeSnapshot Snapshot(long? since = null)
    {
        lock (_reading)
        {
            _reader ??= new SnapshotReader(_system, _nameOf, _history);
            if (_hasNewSources || _history is null)
            {
                _hasNewSources = false;
                _reader.FindSources();
            }

            return _reader.Read() with
            {
                Restarts = _history?.Restarts ?? 0,
                DeadLetters = _deadLetters,
                News = since is { } cursor ? _history?.Since(cursor) : null,
            };
        }
    }

    public EntityReport Entity(string region, string id)
    {
        var entity = ActorTree.FindEntity(_system, region, id);
        var steps = _history?.StepsOf(region, id) ?? [];
        var path = entity?.Path.ToStringWithoutAddress();
        return new EntityReport(Reported.Now, steps, path, ActorTree.LastEventOf(entity), ActorTree.IsRecovering(entity) == true);
    }

    /// <summary>Makes an actor fail as if an asynchronous handler had thrown, so that its supervisor decides.</summary>
    /// <returns>False if there is no such actor.</returns>
    public bool Crash(string path)
    {
        if (ActorTree.Find(_system, path) is not ActorRefWithCell { Underlying: ActorCell cell, Path.Depth: > 1 })
        {
            return false;
        }

        // Akka's Kill would not do: the default strategy stops a killed actor, but restarts one that has thrown.
        _ = Task.Factory.StartNew(
            () => ActorTaskScheduler.RunTask(() => Task.FromException(new InjectedCrashException())),
            CancellationToken.None, TaskCreationOptions.None, cell.TaskScheduler);
        return true;
    }

    /// <param name="question">The last part of the route.</param>
    /// <param name="query">Gives a parameter of the request, or null.</param>
    /// <returns>Null if there is no such question, or no such actor.</returns>
    public object? Answer(string question, Func<string, string?> query) => question switch
    {
        "snapshot" => Snapshot(NumberIn(query("since"))),
        "entity" => Entity(query("region") ?? "", query("id") ?? ""),
        "actors" => ActorTree.Below(_system, query("path") ?? "", (int)Math.Clamp(NumberIn(query("depth")) ?? 1, 0, 100)),
        "placement" => ActorTree.PlacementOf(_system, query("region")),
        _ => Counted(question),
    };

    /// <summary>Takes an event that another subscriber has heard, if the history is <see cref="HistorySource.Relayed"/>.</summary>
    public void Relay(object message)
    {
        if (_source == HistorySource.Relayed && message is not Debug)
        {
            Remember(message);
        }
    }

    private static long? NumberIn(string? text) => long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;

    private void Remember(object message)
    {
        if (message is ActorStarted started && SnapshotReader.Reads(started.Subject))
        {
            _hasNewSources = true;
        }

        _history?.Hear(message);
    }

    private object? Counted(string question)
    {
        lock (_gate)
        {
            return question switch
            {
                "remote" => new RemoteReport(new Dictionary<string, long>(_counts), [.. _remote]),
                "dead-letters" => _dead.Values.ToList(),
                _ => null,
            };
        }
    }

    private void Hear(object message)
    {
        Relay(message);
        var (kind, peer, cause) = message switch
        {
            AssociatedEvent one => (RemoteLine.Connected, one.RemoteAddress, ""),
            DisassociatedEvent one => (RemoteLine.Disconnected, one.RemoteAddress, ""),
            AssociationErrorEvent one => (RemoteLine.Failed, one.RemoteAddress, one.Cause.GetBaseException().Message),
            QuarantinedEvent one => (RemoteLine.Quarantined, one.Address, ""),
            ThisActorSystemQuarantinedEvent one => (RemoteLine.QuarantinedBy, one.RemoteAddress, ""),
            _ => ("", null, ""),
        };
        lock (_gate)
        {
            if (peer is not null)
            {
                _counts[kind] = _counts.GetValueOrDefault(kind) + 1;
                NodeHistory.Keep(_remote, new RemoteLine(_counts.Values.Sum(), Reported.Now, kind, _nameOf(peer), cause), MaxKept);
            }
            else if (message is DeadLetter letter)
            {
                _deadLetters++;
                Count(letter);
            }
        }
    }

    /// <summary>Only the type is kept: a message may be large, or private.</summary>
    private void Count(DeadLetter letter)
    {
        var path = letter.Recipient?.Path.ToStringWithoutAddress() ?? "";
        var type = letter.Message?.GetType().Name ?? "null";
        var to = path.StartsWith("/temp/", StringComparison.Ordinal) ? "/temp/*" : path;
        var key = _dead.Count < MaxKept || _dead.ContainsKey((type, to)) ? (type, to) : (type: "others", to: "others");
        _dead[key] = new DeadLetterLine(key.type, key.to, (_dead.GetValueOrDefault(key)?.Count ?? 0) + 1, Reported.Now);
    }
}

public enum HistorySource
{
    /// <summary>In a search over seeds nobody reads the history.</summary>
    None,
    EventStream,

    /// <summary>The agent passes on the events that it sees anyway. One more subscription would change the run of a seed.</summary>
    Relayed,
}

internal sealed class InjectedCrashException() : Exception("The command actor crash made this actor fail.");

public sealed record DeadLetterLine(string Message, string To, long Count, long LastAt);

/// <param name="Counts">By <see cref="RemoteLine.Kind"/>, since the process began.</param>
/// <param name="Events">The latest ones.</param>
public sealed record RemoteReport(Dictionary<string, long> Counts, List<RemoteLine> Events);

public sealed record RemoteLine(long Number, long At, string Kind, string Peer, string Cause)
{
    public const string Connected = "connected to";
    public const string Disconnected = "disconnected from";
    public const string Failed = "failed to reach";
    public const string Quarantined = "quarantined";
    public const string QuarantinedBy = "was quarantined by";
}
