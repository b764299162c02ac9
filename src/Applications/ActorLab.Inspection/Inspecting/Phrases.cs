using System.Globalization;

namespace ActorLab.Inspection;

/// <summary>Pieces of the sentences about a cluster.</summary>
internal static class Phrases
{
    private const int MaxListed = 8;

    /// <summary>Such as <c>n1, n2 and n3</c>.</summary>
    public static string Listed(IEnumerable<string> names) => names.ToList() switch
    {
        [] => "nobody",
        [var only] => only,
        { Count: > MaxListed } all => $"{string.Join(", ", all[..MaxListed])} and {all.Count - MaxListed} more",
        var all => $"{string.Join(", ", all[..^1])} and {all[^1]}",
    };

    /// <summary>The names, and then the words that agree with their number.</summary>
    public static string Listed(IReadOnlyCollection<string> names, string singular, string plural) =>
        $"{Listed(names)} {(names.Count == 1 ? singular : plural)}";

    public static string Counted(long count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");

    public static string ShardsOf(string region, string[] shards)
    {
        Array.Sort(shards, Agent.Views.CompareNames);
        return $"{(shards.Length == 1 ? "shard" : "shards")} {Listed(shards)} of {region}";
    }

    public static string Seconds(long millis) => string.Create(CultureInfo.InvariantCulture, $"{millis / 1000.0:0.#} s");

    /// <summary>A countdown in whole seconds.</summary>
    public static string In(long millis) => millis > 0 ? $"in {(millis + 999) / 1000} s" : "now";

    public static string Capitalized(string text) => char.ToUpperInvariant(text[0]) + text[1..];

    public static string LastPartOf(string path) => Uri.UnescapeDataString(path[(path.LastIndexOf('/') + 1)..]);

    /// <summary>The region that this singleton coordinates; null for a singleton of the application.</summary>
    public static string? RegionOf(string managerPath) =>
        managerPath.StartsWith("/system/", StringComparison.Ordinal) && managerPath.EndsWith("Coordinator", StringComparison.Ordinal)
            ? LastPartOf(managerPath)[..^"Coordinator".Length]
            : null;

    public static string SingletonName(string managerPath, string? role) =>
        (RegionOf(managerPath) is { } region ? $"the shard coordinator of {region}" : $"the singleton {LastPartOf(managerPath)}")
        + (role is null ? "" : $" (role {role})");

    public static string WithRole(string? role) => role is null ? "" : $" with the role {role}";
}
