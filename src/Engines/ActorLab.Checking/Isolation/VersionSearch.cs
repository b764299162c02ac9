using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Searches for an order of the unordered versions that leaves a level's graph acyclic, which is NP-complete (Papadimitriou 1979).
/// It orders only the runs that overlap in the current <see cref="TrialSchedule"/>. When choices close a cycle it learns that they conflict and
/// jumps back, as a SAT solver does. The schedule survives the jump, so the parts of a history that were settled stay settled.
/// </summary>
internal sealed class VersionSearch
{
    private const long MaxBytes = 256 << 20;
    private const int BytesPerPair = 400;

    private readonly IsolationLevel _level;
    private readonly DependencyGraph _graph;
    private readonly TrialSchedule _schedule;
    private readonly int _knownEdges;
    private readonly Dictionary<(TrialSchedule.Slot, TrialSchedule.Slot), Choice> _choices = [];
    private readonly List<Choice> _trail = [];
    private readonly List<Choice> _choiceOfEdge = [];
    private int _applied;
    private int _depth;
    private long _effort;
    private long _bytes;

    /// <param name="evidence">Must not rule out the level by itself.</param>
    /// <param name="level">Snapshot isolation or stronger.</param>
    public VersionSearch(Evidence evidence, IsolationLevel level)
    {
        _level = level;
        _graph = new DependencyGraph(evidence, level, level.Order);
        _schedule = new TrialSchedule(_graph, evidence);
        _knownEdges = _graph.EdgeCount;
    }

    public bool IsOutOfMemory => _bytes > MaxBytes;

    /// <summary>Continues the search.</summary>
    /// <returns>Whether there is such an order; null if that is still open.</returns>
    public bool? Run(long effort, Func<bool> mustStop)
    {
        var end = _effort + _schedule.Effort + effort;
        while (true)
        {
            if (Propagate() is { } conflict)
            {
                if (_depth == 0)
                {
                    return false;
                }

                Learn(conflict);
            }
            else if (_schedule.FindOverlap() is not { } overlap)
            {
                return true;
            }
            else if (_effort + _schedule.Effort > end || IsOutOfMemory || mustStop())
            {
                return null;
            }
            else
            {
                _depth++;
                Take(ChoiceOf(overlap.Earlier, overlap.Later), []);
            }
        }
    }

    /// <summary>After the search has failed: the cycles that either order of its last choice closes.</summary>
    public Anomaly Explain()
    {
        var last = _trail[_applied - 1];
        RemoveEdgesOf(last);
        return Refutation.Explain(_graph, _level, last.Earlier, last.Later);
    }

    private Choice ChoiceOf(TrialSchedule.Slot earlier, TrialSchedule.Slot later)
    {
        if (!_choices.TryGetValue((earlier, later), out var choice))
        {
            _choices[(earlier, later)] = choice = new Choice(earlier.Run, later.Run);
            _choices[(later, earlier)] = choice.Opposite;
            _bytes += BytesPerPair;
        }

        return choice;
    }

    private void Take(Choice choice, Choice[] because)
    {
        (choice.IsTaken, choice.Depth, choice.Because) = (true, _depth, because);
        _trail.Add(choice);
    }

    /// <summary>Adds the edges of new choices and takes the choices that they force. Returns choices that conflict, if any do.</summary>
    private Choice[]? Propagate()
    {
        while (_applied < _trail.Count)
        {
            var choice = _trail[_applied++];
            for (var arc = 0; arc < choice.Earlier.Arcs; arc++)
            {
                if (_schedule.TryAdd(choice.Earlier.Before(choice.Later, arc)) is { } cycle)
                {
                    return [choice, .. cycle.Where(edge => edge >= _knownEdges).Select(edge => _choiceOfEdge[edge - _knownEdges])];
                }

                _choiceOfEdge.Add(choice);
            }

            if (ApplyLearned(choice) is { } conflict)
            {
                return conflict;
            }
        }

        return null;
    }

    /// <summary>A learned conflict is watched by its first two choices. When all its choices but one are taken, that one is reversed.</summary>
    private Choice[]? ApplyLearned(Choice taken)
    {
        var watched = taken.Watched;
        for (var i = watched.Count - 1; i >= 0; i--)
        {
            var conflict = watched[i];
            var other = conflict[0] == taken ? conflict[1] : conflict[0];
            _effort += conflict.Length;
            if (other.Opposite.IsTaken)
            {
                continue;
            }

            if (Array.FindIndex(conflict, 2, choice => !choice.IsTaken) is >= 0 and var free)
            {
                (conflict[0], conflict[1], conflict[free]) = (other, conflict[free], taken);
                conflict[1].Watched.Add(conflict);
                watched[i] = watched[^1];
                watched.RemoveAt(watched.Count - 1);
            }
            else if (other.IsTaken)
            {
                return conflict;
            }
            else
            {
                Take(other.Opposite, conflict);
            }
        }

        return null;
    }

    /// <summary>Traces a conflict back to a single choice of the current depth (the first unique implication point), and reverses that.</summary>
    private void Learn(Choice[] conflict)
    {
        var (seen, earlier) = (new HashSet<Choice>(), new List<Choice>());
        var (open, place) = (0, _trail.Count);
        do
        {
            foreach (var choice in conflict.Where(choice => choice is { IsTaken: true, Depth: > 0 } && seen.Add(choice)))
            {
                if (choice.Depth == _depth)
                {
                    open++;
                }
                else
                {
                    earlier.Add(choice);
                }
            }

            place = _trail.FindLastIndex(place - 1, seen.Contains);
            conflict = _trail[place].Because;
        }
        while (--open > 0);

        Choice[] learned = [_trail[place], .. earlier.OrderByDescending(choice => choice.Depth)];
        if (learned.Length > 1)
        {
            learned[0].Watched.Add(learned);
            learned[1].Watched.Add(learned);
            _bytes += (learned.Length + 6) * sizeof(long);
        }

        JumpBack(learned.Length > 1 ? learned[1].Depth : 0);
        Take(learned[0].Opposite, learned);
    }

    private void JumpBack(int depth)
    {
        while (_trail is [.., var last] && last.Depth > depth)
        {
            RemoveEdgesOf(last);
            last.IsTaken = false;
            _trail.RemoveAt(_trail.Count - 1);
        }

        (_depth, _applied) = (depth, _trail.Count);
    }

    private void RemoveEdgesOf(Choice choice)
    {
        while (_choiceOfEdge is [.., var last] && last == choice)
        {
            _choiceOfEdge.RemoveAt(_choiceOfEdge.Count - 1);
            _graph.RemoveLast();
        }
    }

    /// <summary>That one run comes before another.</summary>
    private sealed class Choice
    {
        public Choice(VersionRun earlier, VersionRun later, Choice? opposite = null) =>
            (Earlier, Later, Opposite) = (earlier, later, opposite ?? new Choice(later, earlier, this));

        public VersionRun Earlier { get; }

        public VersionRun Later { get; }

        public Choice Opposite { get; }

        public bool IsTaken { get; set; }

        /// <summary>How many free choices had been made when it was taken; 0 if it is certain.</summary>
        public int Depth { get; set; }

        /// <summary>The conflict that its opposite would complete; empty for a free choice.</summary>
        public Choice[] Because { get; set; } = [];

        public List<Choice[]> Watched { get; } = [];
    }
}
