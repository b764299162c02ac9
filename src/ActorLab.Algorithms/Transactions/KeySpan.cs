using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>The keys from one up to, but not including, another.</summary>
public sealed record KeySpan(string From, string To) : IComparable<KeySpan>
{
    public static readonly KeySpan All = new("", "~");

    public bool IsOneKey => this == Of(From);

    /// <summary>A space sorts before every character that a key may contain.</summary>
    public static KeySpan Of(string key) => new(key, $"{key} ");

    public bool Contains(string key) => IsBefore(key, To) && !IsBefore(key, From);

    /// <summary>The keys in both; null if there are none.</summary>
    public KeySpan? Within(KeySpan other) =>
        new KeySpan(IsBefore(From, other.From) ? other.From : From, IsBefore(To, other.To) ? To : other.To) is var both && IsBefore(both.From, both.To) ? both : null;

    public int CompareTo(KeySpan? other) => string.CompareOrdinal(From, other?.From) is var order and not 0 ? order : string.CompareOrdinal(To, other?.To);

    public override string ToString() => IsOneKey ? From : $"{From}..{To.TrimEnd('~')}";

    /// <summary>Divides the alphabet into ranges with names such as <c>a-h</c>.</summary>
    public static Map<string, KeySpan> Split(int count)
    {
        return Enumerable.Range(0, count).ToMap(i => $"{Start(i)}-{(char)(Start(i + 1) - 1)}", i => new KeySpan($"{Start(i)}", i + 1 < count ? $"{Start(i + 1)}" : All.To));

        char Start(int range) => (char)('a' + (26 * range / count));
    }

    private static bool IsBefore(string left, string right) => string.CompareOrdinal(left, right) < 0;
}
