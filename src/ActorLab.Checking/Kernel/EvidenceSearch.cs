using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// Looks for the events that invariants are about (see <see cref="Coverage"/>), in the worlds and steps of one thread. Evidence is not
/// part of a world, and the search for it ends with the first find, so it changes no count and costs next to nothing.
/// </summary>
internal sealed class EvidenceSearch
{
    private readonly List<(Coverage Coverage, RememberedPredicate IsShown)> _sought = [];

    /// <param name="space">The space.</param>
    /// <param name="isAsked">Which of its properties are to be judged.</param>
    public EvidenceSearch(StateSpace space, IReadOnlyList<bool> isAsked)
    {
        var view = space.CreateView();
        var invariants = space.Properties.Where((_, i) => isAsked[i]).OfType<Property.Always>();
        foreach (var coverage in invariants.Select(invariant => invariant.Covers).OfType<Coverage>().Distinct())
        {
            if (coverage.Count is { } count)
            {
                _sought.Add((coverage, new RememberedPredicate($"The count of each {coverage.Noun}", world => HasAny(count, world), view)));
            }
            else
            {
                SeeksAnswer = true;
            }
        }
    }

    /// <summary>Whether an invariant is about answers, and no step has given one yet.</summary>
    public bool SeeksAnswer { get; private set; }

    public long Bytes => _sought.Sum(one => one.IsShown.Bytes);

    /// <summary>Whether nothing was found for the coverage of an invariant that is judged.</summary>
    public bool Lacks(Coverage coverage) => coverage.Count is null ? SeeksAnswer : _sought.Exists(one => one.Coverage == coverage);

    /// <summary>Sees a world within the constraint.</summary>
    public void See(ReadOnlySpan<int> world)
    {
        for (var i = _sought.Count - 1; i >= 0; i--)
        {
            if (_sought[i].IsShown.Holds(world))
            {
                _sought.RemoveAt(i);
            }
        }
    }

    /// <summary>Sees a step that gives a successful answer and ends within the constraint.</summary>
    public void SeeAnswer() => SeeksAnswer = false;

    /// <summary>A count that is written for the end of a simulated run may throw in a world that has nothing yet.</summary>
    private static bool HasAny(Func<IWorld, long> count, IWorld world)
    {
        try
        {
            return count(world) > 0;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return false;
        }
    }
}
