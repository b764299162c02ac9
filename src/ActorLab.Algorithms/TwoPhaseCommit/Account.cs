using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>An account on a node, written <c>a@n1</c>.</summary>
[MemoryPackable]
public readonly partial record struct Account(string Name, NodeId Node) : IComparable<Account>
{
    /// <summary>The longest name, in characters.</summary>
    public const int MostNameCharacters = 64;

    public int CompareTo(Account other) =>
        Node.CompareTo(other.Node) is var byNode and not 0 ? byNode : string.CompareOrdinal(Name, other.Name);

    public override string ToString() => $"{Name}@{Node}";

    /// <summary>Reads <c>a@n1</c>.</summary>
    /// <exception cref="FormatException">The text is something else.</exception>
    public static Account Parse(string text) =>
        text.Split('@') is [{ Length: > 0 and <= MostNameCharacters } name, { Length: > 0 } node]
            ? new Account(name, new NodeId(node))
            : throw new FormatException($"'{text}' is not an account: write it as account@node, for example a@n1.");
}
