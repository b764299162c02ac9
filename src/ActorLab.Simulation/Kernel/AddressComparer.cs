using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>
/// Every message is routed by its address. The keys are the scenario's own few addresses, so a plain hash will do in place of the
/// randomized one of strings.
/// </summary>
internal sealed class AddressComparer : IEqualityComparer<Address>
{
    public static readonly AddressComparer Instance = new();

    public bool Equals(Address x, Address y) => x.Node.Name == y.Node.Name && x.Role == y.Role;

    public int GetHashCode(Address obj)
    {
        var hash = obj.Role is [var first, .., var last] ? (first << 8) + last : 0;
        foreach (var letter in obj.Node.Name.AsSpan())
        {
            hash = (hash * 31) + letter;
        }

        return hash;
    }
}
