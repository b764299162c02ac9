using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>
/// The present of a run as properties see it: a turn has happened once its disk is safe, for a crash before that undoes
/// it. (An acceptance of Paxos that a crash took away chose nothing.) Boots show at once.
/// With its reads tracked: a property is evaluated again only when what it read changed.
/// </summary>
internal sealed class SimulatedWorld : IWorld
{
    private readonly RoleSlot[] _roles;
    private readonly Observer[] _observers;
    private readonly Places _places;
    private readonly object[] _observed;
    private readonly Func<object, object, bool>?[] _concerns;

    /// <param name="places">The roles.</param>
    /// <param name="observers">Of the scenario and its properties.</param>
    /// <param name="hidesLinks">Observers see other states than the host does, so their shortcuts do not apply.</param>
    public SimulatedWorld(Places places, Seq<Observer> observers, bool hidesLinks)
    {
        (_places, _roles) = (places, places.Roles);
        _observers = observers.ToArray();
        _observed = [.. observers.Select(observer => observer.Initial)];
        _concerns = [.. observers.Select(observer => hidesLinks ? null : observer.Concerns).Distinct()];
        Addresses = _roles.Select(role => role.Address).ToSeq();
    }

    public Seq<Address> Addresses { get; }

    /// <summary>Bits of the roles, then of the observers, that were read. More than 64 of them share bits.</summary>
    public ulong Read { get; set; }

    public bool IsUp(Address address) => Place(address).Node.IsUp;

    public object StateAt(Address address) => Place(address).Shown
        ?? throw new InvalidOperationException($"{address} has not booted yet: it has no state.");

    public object Observed(Observer observer)
    {
        var index = IndexOf(observer);
        Read |= BitOfObserver(index);
        return _observed[index];
    }

    public static ulong BitOfRole(int role) => 1UL << (role & 63);

    /// <summary>Whether any observer has to see a turn between these states; the first is null for a boot.</summary>
    public bool IsObserved(object? before, object after)
    {
        foreach (var concerns in _concerns)
        {
            if (before is null || concerns is null || concerns(before, after))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Folds a turn into all observers; the bits of those whose value changed.</summary>
    public ulong Observe(Happening happening)
    {
        var changed = 0UL;
        for (var i = 0; i < _observers.Length; i++)
        {
            var after = _observers[i].After(_observed[i], happening);
            if (!ReferenceEquals(after, _observed[i]))
            {
                _observed[i] = after;
                changed |= BitOfObserver(i);
            }
        }

        return changed;
    }

    private ulong BitOfObserver(int observer) => 1UL << ((_roles.Length + observer) & 63);

    private RoleSlot Place(Address address)
    {
        var role = _places.RoleAt(address);
        Read |= BitOfRole(role.Index);
        return role;
    }

    private int IndexOf(Observer observer)
    {
        for (var i = 0; i < _observers.Length; i++)
        {
            if (ReferenceEquals(_observers[i], observer))
            {
                return i;
            }
        }

        return IndexOf(observer.Name);
    }

    private int IndexOf(string name)
    {
        var named = Array.FindIndex(_observers, known => known.Name == name);
        return named >= 0 ? named : throw new KeyNotFoundException(
            $"The scenario has no observer '{name}': add it to Scenario.Observers.");
    }
}
