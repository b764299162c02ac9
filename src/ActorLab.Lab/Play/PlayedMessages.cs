using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.Lab;

/// <summary>The record of a played run on the simulated machine, and what the reader does to single messages in it.</summary>
/// <param name="order">Gives an order to the run's worker.</param>
internal sealed class PlayedMessages(Func<PlayOrder, OrderAnswer> order) : IMessageFaults
{
    private const string Dropped = "you have dropped it";

    private readonly SimulatedSteps _merged = new();
    private readonly List<MessageStep> _steps = [];

    /// <summary>For each hop that is under way between nodes, the id that the worker knows it by.</summary>
    private Dictionary<int, int> _idsInRun = [];
    private ActorsState _state = ActorsState.Empty;
    private long _now;

    public List<RemoteHop> UnderWay => _state.Remote;

    /// <summary>How many messages were held or dropped on the way to a moment.</summary>
    public static int CountStruck(ClusterMoment last) => last.Path().SelectMany(moment => moment.Messages.Steps)
        .Count(step => step is { What: HopEvent.Held } or { What: HopEvent.Lost, Text: Dropped });

    /// <summary>The id in the record of a hop that the worker names; null if it is not among the recent ones.</summary>
    public int? IdOf(int idInRun) => _merged.HopOf(idInRun)?.Id;

    /// <summary>Takes the steps since the last moment.</summary>
    /// <param name="seen">Has them.</param>
    /// <param name="until">The world may have begun a later step, which counts as of this time.</param>
    /// <returns>The time of the last step at which the run may halt.</returns>
    public long Add(Sighting seen, long until)
    {
        var struck = seen.Struck.ToDictionary(hop => hop.Hop, hop => hop.IsHeld);
        var halt = _now;
        foreach (var (own, merged) in _merged.Merge(seen.Steps))
        {
            var step = merged.At > until ? merged with { At = until } : merged;
            _steps.Add(step);
            halt = StepKinds.IsHalt(step) ? Math.Max(halt, step.At) : halt;
            if (step is { What: HopEvent.Sent, Hop: { } hop } && hop.Is(HopTraits.Remote))
            {
                _idsInRun[hop.Id] = own.Hop;
                if (struck.TryGetValue(own.Hop, out var isHeld))
                {
                    _steps.Add(StepOf(isHeld ? HopEvent.Held : HopEvent.Lost, hop, step.At));
                }
            }
        }

        return halt;
    }

    /// <summary>Hands over what was recorded since the last moment.</summary>
    public MessageStretch Cut(long now, AkkaLogLine[] printed)
    {
        MessageStep[] steps = [.. _steps];
        _steps.Clear();
        _now = now;
        _state = _state.After(steps, now);
        _idsInRun = UnderWay.Select(remote => remote.Hop.Id).Where(_idsInRun.ContainsKey).ToDictionary(id => id, id => _idsInRun[id]);
        return new MessageStretch(steps, _state, printed);
    }

    /// <summary>The worker has let all held messages go, because the faults are over.</summary>
    public void NoteAllReleased() =>
        _steps.InsertRange(0, UnderWay.Where(remote => remote.IsHeld).Select(remote => StepOf(HopEvent.Released, remote.Hop, _now)));

    public void Hold(Hop hop) => Move(hop, HopEvent.Held);

    public void Release(Hop hop) => Move(hop, HopEvent.Released);

    public void Drop(Hop hop) => Move(hop, HopEvent.Lost);

    public void Await(HopPattern pattern, int? count, bool holds) =>
        order(new PlayOrder.AddRule(new HoldRule(pattern.Type, pattern.From, pattern.To, holds, count)));

    public bool EndRules(HopPattern covered) => order(new PlayOrder.EndRules(covered)).IsTrue;

    public void AwaitWrite(string? persistenceId, JournalFault fault) => order(new PlayOrder.StrikeWrite(persistenceId, fault));

    public void Note(string clause) => _steps.Add(new MessageStep(_now, HopEvent.Noted, _merged.CodeOn("n1"), null) { Text = clause });

    private static MessageStep StepOf(HopEvent fate, Hop hop, long at) =>
        new(at, fate, hop.From, hop) { Text = fate == HopEvent.Lost ? Dropped : null };

    private void Move(Hop hop, HopEvent fate)
    {
        order(new PlayOrder.MoveMessage(_idsInRun[hop.Id], fate));
        _steps.Add(StepOf(fate, hop, _now));
    }
}
