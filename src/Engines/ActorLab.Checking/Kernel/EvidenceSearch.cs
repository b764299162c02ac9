using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// Looks for the events that test properties (see <see cref="Coverage"/>), in the worlds and steps of one thread. Evidence is not
/// part of a world, and the search for it ends with the first find, so it changes no count. Properties are given by their index.
/// </summary>
public sealed class EvidenceSearch
{
    private readonly List<(int Property, RememberedPredicate IsShown)> _inWorlds = [];
    private readonly List<int> _inTurns = [];

    /// <param name="space">The space.</param>
    /// <param name="isAsked">Which of its properties are to be judged.</param>
    public EvidenceSearch(StateSpace space, IReadOnlyList<bool> isAsked)
    {
        var view = space.CreateView();
        for (var i = 0; i < isAsked.Count; i++)
        {
            if (!isAsked[i] || space.Properties[i].TestedBy is not { } coverage)
            {
                continue;
            }

            if (coverage.Count is null)
            {
                _inTurns.Add(i);
            }
            else
            {
                var name = $"The count of each {coverage.Noun}";
                _inWorlds.Add((i, new RememberedPredicate(name, world => coverage.CountIn(world) > 0, view)));
            }
        }
    }

    /// <summary>Whether some property still waits for a turn that tests it.</summary>
    public bool SeeksTurns => _inTurns.Count > 0;

    public long Bytes => _inWorlds.Sum(sought => sought.IsShown.Bytes);

    public bool SeeksTurnFor(int property) => _inTurns.Contains(property);

    public bool Lacks(int property) => SeeksTurnFor(property) || _inWorlds.Exists(sought => sought.Property == property);

    /// <summary>Sees a world within the constraint.</summary>
    public void See(ReadOnlySpan<int> world)
    {
        for (var i = _inWorlds.Count - 1; i >= 0; i--)
        {
            if (_inWorlds[i].IsShown.Holds(world))
            {
                _inWorlds.RemoveAt(i);
            }
        }
    }

    /// <summary>Sees a step that tests a property and ends within the constraint.</summary>
    public void SeeTurnFor(int property) => _inTurns.Remove(property);
}
