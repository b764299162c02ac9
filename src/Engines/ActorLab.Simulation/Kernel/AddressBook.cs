using System.Numerics;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>
/// Finds the role for every message sent and every state read. The keys are the scenario's own few addresses, so a sparse table with a
/// plain hash will do, at a fraction of the cost of a dictionary.
/// </summary>
internal sealed class AddressBook
{
    private readonly RoleSlot?[] _table;

    /// <exception cref="ArgumentException">Two roles have the same address.</exception>
    public AddressBook(RoleSlot[] roles)
    {
        _table = new RoleSlot?[BitOperations.RoundUpToPowerOf2((8 * (uint)roles.Length) + 1)];
        foreach (var role in roles)
        {
            _table[PlaceOf(role.Address)] = Find(role.Address) is null ? role : throw new ArgumentException($"The scenario has two roles at {role.Address}.");
        }
    }

    public RoleSlot? Find(Address address) => _table[PlaceOf(address)];

    private int PlaceOf(Address address)
    {
        var hash = address.Role is [var first, .., var last] ? (first * 7) + last : 0;
        foreach (var letter in address.Node.Name.AsSpan())
        {
            hash = (hash * 31) + letter;
        }

        var place = hash & (_table.Length - 1);
        while (_table[place] is { } role && (role.Address.Node.Name != address.Node.Name || role.Address.Role != address.Role))
        {
            place = (place + 1) & (_table.Length - 1);
        }

        return place;
    }
}
