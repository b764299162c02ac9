using ActorLab.Core;

namespace ActorLab.Simulation;

/// <content>For a person who watches a run: what is under way, and moves on single messages. Times are microseconds.</content>
public sealed partial class SimulationRun
{
    private readonly List<Envelope> _heldByHand = [];

    public Places Places => _places;

    public Set<Link> Cuts => _network.Links.All;

    public Seq<LinkRule> Rules => _network.Faults.Rules;

    public bool IsOutsideAssumption => _judge.IsOutside;

    public Seq<Verdict> Verdicts => _judge.Verdicts(_violation);

    /// <summary>The messages under way, the soonest first. Those that are held come last, and have no time.</summary>
    public List<(Envelope Envelope, long? Due)> MessagesUnderWay()
    {
        var messages = new List<(Envelope Envelope, long? Due)>();
        foreach (var (time, occurrence) in _timeline.Pending())
        {
            if (occurrence.Subject is Envelope envelope)
            {
                messages.Add((envelope, time));
            }
        }

        messages.Sort((one, other) =>
            one.Due == other.Due ? one.Envelope.Number.CompareTo(other.Envelope.Number) : Nullable.Compare(one.Due, other.Due));
        messages.AddRange(_heldByHand.Select(envelope => (envelope, (long?)null)));
        return messages;
    }

    /// <summary>The armed timers, in no order.</summary>
    public IEnumerable<(RoleSlot Role, ArmedTimer Timer)> ArmedTimers()
    {
        foreach (var (_, occurrence) in _timeline.Pending())
        {
            if (occurrence.Subject is ArmedTimer { IsArmed: true } timer && timer.Stamp == occurrence.Stamp)
            {
                yield return (_places.Roles[occurrence.Index], timer);
            }
        }
    }

    /// <summary>When something next comes due; null if nothing will. A timer that was cancelled or moved does not count.</summary>
    /// <param name="skipsWaitingTimers">Whether to leave out the overdue timers of a round that still has messages under way.</param>
    public long? NextDue(bool skipsWaitingTimers)
    {
        var roundWaits = skipsWaitingTimers && _scenario.Timing == Timing.SynchronousRounds && SomethingIsUnderWay;
        var next = long.MaxValue;
        foreach (var (time, occurrence) in _timeline.Pending())
        {
            if (occurrence.Subject is not ArmedTimer timer)
            {
                next = Math.Min(next, time);
            }
            else if (timer.IsArmed && timer.Stamp == occurrence.Stamp && !(roundWaits && timer.Deadline <= _timeline.Now))
            {
                next = Math.Min(next, Math.Max(time, timer.Deadline));
            }
        }

        return next == long.MaxValue ? null : next;
    }

    public void DeliverNow(Envelope envelope)
    {
        Withdraw(envelope);
        Do(DeliveryOf(envelope));
    }

    public void Lose(Envelope envelope)
    {
        Withdraw(envelope);
        _network.LoseByHand(envelope);
    }

    public void Repeat(Envelope envelope) => _network.RepeatByHand(envelope);

    /// <summary>The message stays under way until it is delivered or lost by hand.</summary>
    public void Hold(Envelope envelope)
    {
        Withdraw(envelope);
        _heldByHand.Add(envelope);
    }

    private void Withdraw(Envelope envelope)
    {
        if (!_heldByHand.Remove(envelope))
        {
            _timeline.Remove(DeliveryOf(envelope));
        }
    }

    private static Occurrence DeliveryOf(Envelope envelope) => new(Due.Delivery, envelope.To.Index, Subject: envelope);
}
