using ActorLab.Agent;
using ActorLab.Inspection;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>
/// Holds and drops single messages between nodes, and strikes single writes. A message is stopped as it reaches its node, so remoting and
/// its heartbeats notice nothing. Whatever Akka would deliver after a held message waits behind it.
/// </summary>
public sealed class MessageFaults(LiveCluster cluster, ClusterMessages messages) : IMessageFaults
{
    private const int MaxParked = 10_000;

    private readonly HashSet<int> _held = [];
    private readonly HashSet<int> _dropped = [];
    private readonly List<Rule> _rules = [];
    private readonly List<(string? PersistenceId, JournalFault Fault)> _writes = [];

    /// <summary>What has reached its node and may not be delivered yet, the oldest first.</summary>
    private readonly List<Parked> _parked = [];

    /// <summary>The one that is being delivered.</summary>
    private Parked? _passing;

    /// <summary>Whether a message is held or a write is delayed, or the next one may be.</summary>
    public bool AreInForce => _held.Count > 0 || _rules.Count > 0 || _writes.Count > 0 || cluster.Loop.Now < WriteDelayedUntil;

    /// <summary>Whether <see cref="Notice"/> has anything to do.</summary>
    public bool NeedsSteps => _rules.Count + _held.Count + _parked.Count > 0;

    public List<RemoteHop> UnderWay => messages.State.Remote;

    private TimeSpan WriteDelayedUntil { get; set; }

    public void Hold(Hop hop)
    {
        cluster.Judges.IsDisturbed = true;
        _held.Add(hop.Id);
        messages.Recorder.Write(HopEvent.Held, hop.From, hop);
    }

    public void Release(Hop hop)
    {
        _held.Remove(hop.Id);
        messages.Recorder.Write(HopEvent.Released, hop.From, hop);
        DeliverWhatIsFree();
    }

    public void Drop(Hop hop)
    {
        cluster.Judges.IsDisturbed = true;
        if (_parked.RemoveAll(parked => parked.Hop.Id == hop.Id && !parked.IsTermination) == 0)
        {
            _dropped.Add(hop.Id);
        }

        messages.Recorder.Write(HopEvent.Lost, hop.From, hop, "you have dropped it");
        DeliverWhatIsFree();
    }

    public void Await(HopPattern pattern, int? count, bool holds) => _rules.Add(new Rule(pattern, holds ? Hold : Drop) { Left = count });

    public bool EndRules(HopPattern covered) => _rules.RemoveAll(rule => covered.Covers(rule.Pattern)) > 0;

    public void Note(string clause)
    {
        cluster.Judges.IsDisturbed = true;
        messages.Recorder.Write(HopEvent.Noted, messages.Recorder.CodeOn(cluster.Nodes[0].Name), null, clause);
    }

    public void AwaitWrite(string? persistenceId, JournalFault fault) => _writes.Add((persistenceId, fault));

    public void EndAll()
    {
        _rules.Clear();
        _writes.Clear();
        foreach (var remote in messages.State.Remote.Where(remote => _held.Contains(remote.Hop.Id)))
        {
            Release(remote.Hop);
        }

        _held.Clear();
        DeliverWhatIsFree();
    }

    public JournalFault? OfWrite(string[] persistenceIds)
    {
        var place = _writes.FindIndex(write => write.PersistenceId is null || persistenceIds.Contains(write.PersistenceId));
        if (place < 0)
        {
            return null;
        }

        var fault = _writes[place].Fault;
        _writes.RemoveAt(place);
        WriteDelayedUntil = cluster.Loop.Now + fault.Delay;
        return fault;
    }

    public void Notice(MessageStep step)
    {
        if (step.What == HopEvent.Sent && _rules.Count > 0 && step.Hop!.Is(HopTraits.Remote) && step.Hop.Is(HopTraits.Own)
            && _rules.Find(known => known.Pattern.Matches(step.Hop)) is { } rule)
        {
            if (--rule.Left == 0)
            {
                _rules.Remove(rule);
            }

            rule.Strike(step.Hop);
        }
        else if (step.What == HopEvent.Lost)
        {
            _held.Remove(step.Hop!.Id);
        }
        else if (step.What == HopEvent.NodeEnded)
        {
            _held.ExceptWith(messages.State.Remote.Where(remote => remote.Hop.To.Node == step.Actor.Node).Select(remote => remote.Hop.Id));
            _held.ExceptWith(_parked.Where(parked => parked.Hop.To.Node == step.Actor.Node).Select(parked => parked.Hop.Id));
            _parked.RemoveAll(parked => parked.Hop.To.Node == step.Actor.Node);
        }
    }

    /// <inheritdoc cref="MessageRecorder.Intercept"/>
    public bool Intercept(Hop hop, IActorRef to, object message, IActorRef? sender)
    {
        if (_passing is not null || (_held.Count == 0 && _dropped.Count == 0 && _parked.Count == 0))
        {
            return false;
        }

        if (_dropped.Remove(hop.Id))
        {
            return true;
        }

        if (!_held.Contains(hop.Id) && !_parked.Exists(earlier => MessageMoves.AreInOrder(earlier.Hop, hop)))
        {
            return false;
        }

        if (_parked.Count < MaxParked)
        {
            _parked.Add(new Parked(hop, to, message, sender, cluster.Loop.Process));
        }
        else
        {
            messages.Recorder.Write(HopEvent.Lost, hop.From, hop, $"a page holds at most {MaxParked:N0} messages");
        }

        return true;
    }

    /// <summary>A watcher hears of an actor's end only after that actor's last message.</summary>
    public bool Postpones(Terminated end, IActorRef watcher, IActorRef? sender)
    {
        if (_passing is not null || _parked.Count == 0 || end.ActorRef is IInternalActorRef { IsLocal: true })
        {
            return false;
        }

        var path = end.ActorRef.Path;
        var last = _parked.FindLast(parked => ReferenceEquals(parked.To, watcher)
            && (parked.Hop.From.Node, parked.Hop.From.Path) == (messages.NodeOf(path.Address), path.ToStringWithoutAddress()));
        if (last is not null)
        {
            _parked.Add(last with { Message = end, Sender = sender, IsTermination = true });
        }

        return last is not null;
    }

    /// <summary>Each stays parked until its node takes it, so that no later one gets past it meanwhile.</summary>
    private void DeliverWhatIsFree()
    {
        foreach (var process in _parked.Select(parked => parked.Process).Distinct().ToList())
        {
            cluster.Loop.Post(process, new Action(() =>
            {
                var blocked = new List<Hop>();
                foreach (var parked in _parked.Where(known => known.Process == process).ToList())
                {
                    if (_held.Contains(parked.Hop.Id) || blocked.Exists(earlier => MessageMoves.AreInOrder(earlier, parked.Hop)))
                    {
                        blocked.Add(parked.Hop);
                    }
                    else
                    {
                        Deliver(parked);
                    }
                }
            }));
        }
    }

    private void Deliver(Parked parked)
    {
        _parked.RemoveAt(_parked.FindIndex(known => ReferenceEquals(known, parked)));
        _passing = parked;
        if (parked.IsTermination)
        {
            parked.To.Tell(parked.Message, parked.Sender);
        }
        else
        {
            messages.Recorder.Deliver(parked.Hop, parked.To, parked.Message, parked.Sender);
        }

        _passing = null;
    }

    /// <summary>A <c>Terminated</c> has the hop of the message before it.</summary>
    private sealed record Parked(Hop Hop, IActorRef To, object Message, IActorRef? Sender, LoopProcess Process)
    {
        public bool IsTermination { get; init; }
    }

    private sealed class Rule(HopPattern pattern, Action<Hop> strike)
    {
        public HopPattern Pattern => pattern;

        public Action<Hop> Strike => strike;

        /// <summary>How many more it strikes; null for all.</summary>
        public int? Left { get; set; }
    }
}
