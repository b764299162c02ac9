using Akka.Actor;

namespace ActorLab.Cluster;

/// <content>
/// While the scenario's time is held, the role takes no turn by itself. Messages wait at a gate, timers wait for their command, and
/// operations and finished works go through when the lab looks, so that every turn reads the lab's time.
/// </content>
internal sealed partial class RoleActor
{
    /// <summary>A role that talks to itself for longer than this is shown as it is.</summary>
    private const int MaxWatchRounds = 20;

    private readonly List<GateCommand.Watch> _watching = [];
    private readonly List<WorkUnderWay> _finished = [];
    private RoleGate? _timeGate;
    private int _ownMessages;

    private bool IsHeld => _setup.Time.IsHeld;

    /// <summary>Where messages wait; null if they do not.</summary>
    private RoleGate? Gate => _gate ?? (IsHeld ? _timeGate ??= new RoleGate(_setup.Limits.GateMessages) : null);

    private void OnWork(WorkUnderWay work)
    {
        if (IsHeld)
        {
            _finished.Add(work);
        }
        else if (_running)
        {
            Guarded(static (actor, over) => actor._engine.Finish(over), work);
        }
    }

    private void OnWatch(GateCommand.Watch watch, RoleGate gate)
    {
        if (watch is { Admits: true, Rounds: 0 })
        {
            Admit();
        }

        if (_running && !_engine.Settled)
        {
            _watching.Add(watch);
        }
        else if (_running && _ownMessages != _engine.OwnMessages && watch.Rounds++ < MaxWatchRounds)
        {
            _ownMessages = _engine.OwnMessages;
            Self.Tell(watch);
        }
        else
        {
            (watch.Held, watch.Timers) = ([.. gate.Held], _engine.Timers.All);
            watch.Answer(null);
        }
    }

    /// <summary>The disk has written or failed, so those who waited for it look again.</summary>
    private void WatchAgain()
    {
        foreach (var watch in _watching)
        {
            watch.Rounds++;
            Self.Tell(watch);
        }

        _watching.Clear();
    }

    private void Admit()
    {
        foreach (var work in _finished.TakeWhile(_ => _running))
        {
            Guarded(static (actor, over) => actor._engine.Finish(over), work);
        }

        _finished.Clear();
        TakeOperations();
    }

    /// <summary>Time runs again: all that waited goes through, in the order in which it came.</summary>
    private void OnTimeRuns()
    {
        if (!IsHeld)
        {
            (var waited, _timeGate) = (_timeGate?.Held ?? [], null);
            waited.ToList().ForEach(OnAdmitted);
            Admit();
            OnTimerDue();
        }
    }

    internal sealed class TimeRuns : INoSerializationVerificationNeeded
    {
        public static readonly TimeRuns Instance = new();
    }
}
