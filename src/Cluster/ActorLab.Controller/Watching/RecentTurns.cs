using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Controller;

/// <summary>The last turns of a run with their states, for the diagram. Safe for any thread.</summary>
public sealed class RecentTurns
{
    public const int MaxTurns = 20_000;
    private const int Before = 300;
    private const int After = 100;
    private const long MaxBytes = 64 << 20;

    private readonly Lock _lock = new();
    private readonly Queue<FollowedTurn> _turns = [];
    private readonly Dictionary<Address, object> _states = [];
    private long _bytes;

    /// <summary>How many there ever were.</summary>
    public long Added { get; private set; }

    public void Add(FollowedTurn turn)
    {
        lock (_lock)
        {
            Added++;
            _turns.Enqueue(turn);
            _bytes += turn.Bytes;
            while (_turns.Count > MaxTurns || _bytes > MaxBytes)
            {
                _bytes -= _turns.Dequeue().Bytes;
            }
        }
    }

    public IReadOnlyList<FollowedTurn> All()
    {
        lock (_lock)
        {
            return [.. _turns];
        }
    }

    public void Keep(FollowedTurn turn)
    {
        lock (_lock)
        {
            _states[turn.Happening.Where] = turn.Happening.After;
        }
    }

    /// <summary>The last state of each role that no crash can undo.</summary>
    public Map<Address, object> States()
    {
        lock (_lock)
        {
            return _states.ToMap(role => role.Key, role => role.Value);
        }
    }

    public RunSoFar SoFar(Set<NodeId> down, Set<Link> cuts)
    {
        lock (_lock)
        {
            var turns = _turns.TakeLast(RunSoFar.MaxTurns).Where(turn => turn.IsKept).Select(turn => turn.WithClock).ToList();
            return new RunSoFar(_states.Select(role => (role.Key, role.Value)), down, turns) { Cuts = cuts };
        }
    }

    /// <summary>Later turns may be part of a breach too: a turn counts only when its disk is written.</summary>
    public IReadOnlyList<FollowedTurn> Around(long at)
    {
        var all = All();
        return [.. all.Take(all.Count(turn => turn.At <= at) + After).TakeLast(Before + After)];
    }
}
