namespace ActorLab.Core.Entities;

/// <summary>
/// A kind of entity: roles that are created by key and can move between nodes, such as one account per customer. An entity's address names
/// no node: <c>turn.Tell(accounts.At("alice"), message)</c> reaches it wherever it lives, and the first message creates it.
/// </summary>
/// <param name="Name">Lower-case letters, digits and hyphens, such as <c>account</c>.</param>
public sealed record EntityKind(string Name)
{
    public const int MaxKeyLength = 64;

    public string Name { get; } = Name.Length > 0 && Name.All(letter => letter is (>= 'a' and <= 'z') or (>= '0' and <= '9') or '-')
        ? Name
        : throw new ArgumentException($"'{Name}' cannot name a kind of entities: use lower-case letters, digits and hyphens.");

    /// <summary>How long a region waits for the journal before it asks again.</summary>
    public TimeSpan RetryAfter { get; init; } = TimeSpan.FromMilliseconds(100);

    /// <summary>How long a region waits for an entity's owner before it takes the entity over. A wrong guess costs a move, never data.</summary>
    public TimeSpan TakeOverAfter { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>The name of the role that hosts these entities on each node.</summary>
    public string RegionRole => RegionRoleOf(Name);

    /// <summary>The name of the single role that stores these entities' disks.</summary>
    public string JournalRole => $"{Name}-journal";

    /// <summary>The address of an entity, written <c>account:alice</c>.</summary>
    /// <exception cref="FormatException">The key is empty, too long, or contains a slash.</exception>
    public Address At(string key) => new(Address.Outside.Node, $"{Name}:{ValidKey(key)}");

    /// <summary>The key in an entity's address.</summary>
    public static string KeyOf(Address entity) => entity.Role[(entity.Role.IndexOf(':') + 1)..];

    /// <summary>Validates a key from a user, and returns it unchanged.</summary>
    /// <exception cref="FormatException">The key is empty, too long, or contains a slash.</exception>
    public static string ValidKey(string key) => key.Length is > 0 and <= MaxKeyLength && !key.Contains('/')
        ? key
        : throw new FormatException($"A key has 1 to {MaxKeyLength} characters and no slash; '{SafeText.Shorten(key, MaxKeyLength)}' does not fit.");

    /// <summary>Whether the address is that of an entity of this kind.</summary>
    public bool Has(Address address) => IsEntity(address) && address.Role.AsSpan(0, address.Role.IndexOf(':')).SequenceEqual(Name);

    /// <summary>
    /// Whether a message sent to <paramref name="to"/> may arrive at <paramref name="role"/>: they are the same address, or the first is an
    /// entity and the second is one of its regions.
    /// </summary>
    public static bool Reaches(Address to, Address role) => FirstHop(role.Node, to) == role;

    internal static bool IsEntity(Address address) => address.Node == Address.Outside.Node && address.Role.Contains(':');

    /// <summary>Where a role on this node hands in a letter: at its own region if it is for an entity, else at the receiver.</summary>
    internal static Address FirstHop(NodeId node, Address to) => IsEntity(to) ? new(node, RegionRoleOf(to.Role[..to.Role.IndexOf(':')])) : to;

    private static string RegionRoleOf(string kind) => $"{kind}-region";
}
