using System.Globalization;
using Akka.Actor;
using Akka.Event;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>What the console asks of any actor system, an application's or the lab's own: the routes under <c>/akka/</c>.</summary>
internal sealed class AkkaView
{
    private const int MaxKept = 1_000;

    private readonly ExtendedActorSystem _system;
    private readonly Func<Akka.Actor.Address, string> _nameOf;
    private readonly Lock _gate = new();
    private readonly Queue<RemoteLine> _remote = new();
    private readonly Dictionary<string, long> _counts = [];
    private readonly Dictionary<(string, string), DeadLetterLine> _dead = [];

    /// <param name="system">From now on, its dead letters and remoting events are counted.</param>
    /// <param name="nameOf">The lab's name for an address.</param>
    public AkkaView(ExtendedActorSystem system, Func<Akka.Actor.Address, string> nameOf)
    {
        _system = system;
        _nameOf = nameOf;
        EventTap.On(system, Hear, typeof(DeadLetter), typeof(RemotingLifecycleEvent));
    }

    /// <param name="question">The last part of the route.</param>
    /// <param name="query">Gives a parameter of the request, or null.</param>
    /// <returns>Null if there is no such question, or no such actor.</returns>
    public object? Answer(string question, Func<string, string?> query)
    {
        if (question is "actors" or "placement")
        {
            var depth = int.TryParse(query("depth"), CultureInfo.InvariantCulture, out var given) ? Math.Clamp(given, 0, 100) : 1;
            return question == "actors"
                ? ActorTree.Below(_system, query("path") ?? "", depth)
                : ActorTree.PlacementOf(_system, query("region"));
        }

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
                _remote.Enqueue(new RemoteLine(_counts.Values.Sum(), Reported.Now, kind, _nameOf(peer), cause));
                if (_remote.Count > MaxKept)
                {
                    _remote.Dequeue();
                }
            }
            else if (message is DeadLetter letter)
            {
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

internal sealed record DeadLetterLine(string Message, string To, long Count, long LastAt);

/// <param name="Counts">By <see cref="RemoteLine.Kind"/>, since the process began.</param>
/// <param name="Events">The latest ones.</param>
internal sealed record RemoteReport(Dictionary<string, long> Counts, List<RemoteLine> Events);

internal sealed record RemoteLine(long Number, long At, string Kind, string Peer, string Cause)
{
    public const string Connected = "connected to";
    public const string Disconnected = "disconnected from";
    public const string Failed = "failed to reach";
    public const string Quarantined = "quarantined";
    public const string QuarantinedBy = "was quarantined by";
}
