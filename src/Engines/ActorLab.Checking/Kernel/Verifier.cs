using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>
/// A predicate over worlds, remembered by the slots that it read: worlds that agree there are not shown to it again. For one
/// thread.
/// </summary>
internal sealed class RememberedPredicate(string name, Func<IWorld, bool> holds, WorldView view)
{
    private const long MostBytes = 64 << 20;
    private const int False = 0;
    private const int True = 1;

    private readonly ReadTree _known = new();

    public long Bytes => _known.Bytes;

    /// <exception cref="Exception">Whatever the predicate threw.</exception>
    public bool Holds(ReadOnlySpan<int> world) => (_known.Find(world) is var known and not ReadTree.Unknown ? known : Learn(world)) == True;

    private int Learn(ReadOnlySpan<int> world)
    {
        view.Show(world);
        var result = holds(view) ? True : False;
        if (_known.Bytes > MostBytes)
        {
            _known.Clear();
        }

        return _known.TryAdd(view.SlotsRead, world, result) ? result : throw new NondeterministicPredicate(name);
    }
}

/// <summary>Nothing that is remembered of such a predicate can be trusted, so the check has no verdict.</summary>
internal sealed class NondeterministicPredicate(string name) : ArgumentException(
    $"{name} is not deterministic: given the same values twice, it went on to read different things. It may depend on its argument only.");

/// <summary>Evaluates constraint, valid ends and properties of one space; for one thread.</summary>
public sealed class Verifier
{
    private readonly RememberedPredicate? _constraint;
    private readonly RememberedPredicate? _validEnd;
    private readonly RememberedPredicate?[] _properties;
    private readonly bool[] _isAlways;
    private readonly string _name;

    /// <param name="space">The space.</param>
    /// <param name="isAsked">Which of its properties are to be judged.</param>
    public Verifier(StateSpace space, IReadOnlyList<bool> isAsked)
    {
        var view = space.CreateView();
        _name = space.Name;
        _constraint = space.Constraint is { } constraint ? new RememberedPredicate($"The constraint of {_name}", constraint, view) : null;
        _validEnd = space.ValidEnd is { } isValid ? new RememberedPredicate($"The valid end of {_name}", isValid, view) : null;
        Evidence = new EvidenceSearch(space, isAsked);
        _isAlways = [.. space.Properties.Select(property => property is Property.Always)];
        _properties =
        [
            .. space.Properties.Select((property, i) => !isAsked[i] ? null : property switch
            {
                Property.Always always => new RememberedPredicate(property.Name, always.Holds, view),
                Property.Sometimes sometimes => new RememberedPredicate(property.Name, sometimes.Reached, view),
                _ => null,
            }),
        ];
    }

    public int Properties => _properties.Length;

    public EvidenceSearch Evidence { get; }

    public long Bytes => (_constraint?.Bytes ?? 0) + Evidence.Bytes + _properties.Sum(property => property?.Bytes ?? 0);

    /// <exception cref="ArgumentException">The constraint throws.</exception>
    public bool IsInside(ReadOnlySpan<int> world) => _constraint is null || Ask(_constraint, "constraint", world);

    /// <summary>Whether a world without a next step is an intended end.</summary>
    /// <exception cref="ArgumentException">The predicate of valid ends throws.</exception>
    public bool IsValidEnd(ReadOnlySpan<int> world) => _validEnd is not null && Ask(_validEnd, "valid end", world);

    /// <summary>Whether the world decides a property: breaks an Always, shows a Sometimes, or makes either throw.</summary>
    public bool Decides(int property, ReadOnlySpan<int> world, out string? error)
    {
        error = null;
        if (_properties[property] is not { } predicate)
        {
            return false;
        }

        try
        {
            return predicate.Holds(world) != _isAlways[property];
        }
        catch (Exception thrown) when (thrown is not (NondeterministicPredicate or OutOfMemoryException))
        {
            error = $"{thrown.GetType().Name}: {thrown.Message}";
            return true;
        }
    }

    private bool Ask(RememberedPredicate predicate, string what, ReadOnlySpan<int> world)
    {
        try
        {
            return predicate.Holds(world);
        }
        catch (Exception error) when (error is not (OutOfMemoryException or NondeterministicPredicate))
        {
            throw new ArgumentException($"The {what} of {_name} throws {error.GetType().Name}: {error.Message}", error);
        }
    }
}
