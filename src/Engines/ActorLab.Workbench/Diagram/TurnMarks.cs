using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>What a picture says of a turn beyond its event.</summary>
/// <param name="Changes">What the turn did to the state.</param>
/// <param name="Highlight">What it achieved; null for most.</param>
/// <param name="State">The fingerprint of the state after it; 0 where none is wanted.</param>
public sealed record TurnMark(Seq<Difference> Changes, Highlight? Highlight, UInt128 State);

/// <summary>
/// The marks of all turns of a run. They are made turn by turn: a state is no longer needed once the next one of its role is compared with it, and
/// to keep all of them costs more than the run.
/// </summary>
/// <param name="scenario">What runs.</param>
/// <param name="withStates">Whether fingerprints and what was there before are wanted: only JSON lines show either.</param>
public sealed class TurnMarks(Scenario scenario, bool withStates)
{
    private readonly Dictionary<long, TurnMark> _marks = [];
    private readonly Dictionary<Address, CanonicalMemory> _memories = [];

    public TurnReel Reel { get; } = new(scenario.Illustration);

    /// <summary>What each role was after its first boot.</summary>
    public Map<Address, object> FirstStates { get; private set; }

    /// <summary>The mark of the turn at a place of the trace; null where the event there is no turn.</summary>
    public TurnMark? At(long index) => _marks.GetValueOrDefault(index);

    /// <summary>Turns come in their order.</summary>
    public void Add(TurnSeen turn)
    {
        if (!_memories.TryGetValue(turn.Where, out var memory))
        {
            _memories[turn.Where] = memory = new CanonicalMemory();
            FirstStates = FirstStates.Set(turn.Where, turn.After);
        }

        var happening = turn.AsHappening();
        Reel.Add((int)turn.Index, happening);
        _marks[turn.Index] = new TurnMark(
            withStates ? Canonical.Changes(happening.Before, turn.After) : Canonical.ChangesWithoutBefore(happening.Before, turn.After),
            scenario.HighlightOf(happening), withStates ? memory.Fingerprint(turn.After) : 0);
    }
}
