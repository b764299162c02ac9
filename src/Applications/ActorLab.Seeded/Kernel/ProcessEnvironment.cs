using System.Globalization;
using System.Reflection;

namespace ActorLab.Seeded;

/// <summary>What .NET keeps once for a real process, and the simulation once for each of its own. A null leaves the real value.</summary>
public sealed class ProcessEnvironment
{
    /// <summary>Begins the names of the variables by which the lab marks and instructs its children. No program sees them.</summary>
    public const string WorkerPrefix = "ACTORLAB_CHILD_";

    /// <summary>The variables that were set only for the real process, each with the user's own value, or null.</summary>
    public static IReadOnlyDictionary<string, string?> Replaced { get; set; } = new Dictionary<string, string?>();

    /// <summary>The installed <c>dotnet</c>, which a program takes for its own executable.</summary>
    public static string? Dotnet { get; set; }

    /// <summary>Its environment variables, which override those of the real process. A null value unsets one.</summary>
    public Dictionary<string, string?> Variables { get; } = [];

    /// <summary>The data and switches of its <see cref="AppContext"/>.</summary>
    public Dictionary<string, object?> AppData { get; } = [];

    /// <summary>The table whose timer ends its instances of <c>TransactionScope</c> that take too long.</summary>
    public object? TransactionTable { get; set; }

    /// <summary>Keeps the parts of that table from being collected.</summary>
    public List<object> TransactionBuckets { get; } = [];

    public string? Directory { get; set; }

    public Assembly? EntryAssembly { get; set; }

    public string[] Arguments { get; set; } = [];

    /// <summary>What it has set as <see cref="CultureInfo.DefaultThreadCurrentCulture"/>.</summary>
    public CultureInfo? DefaultCulture { get; set; }

    /// <summary>What it has set as <see cref="CultureInfo.DefaultThreadCurrentUICulture"/>.</summary>
    public CultureInfo? DefaultUICulture { get; set; }

    /// <summary>Only its own variables count here, and not the machine's, so that a seed is the same on every machine.</summary>
    public CultureInfo Culture => field ??= CultureNamed(
        Variables.GetValueOrDefault("LC_ALL") ?? Variables.GetValueOrDefault("LC_MESSAGES") ?? Variables.GetValueOrDefault("LANG"));

    /// <inheritdoc cref="Culture"/>
    public TimeZoneInfo TimeZone => field ??= HookSwitch.Outside(() => ZoneNamed(Variables.GetValueOrDefault("TZ")));

    /// <param name="locale">Such as <c>de_DE.UTF-8</c>.</param>
    private static CultureInfo CultureNamed(string? locale)
    {
        try
        {
            var name = locale?.Split('.', '@')[0].Replace('_', '-');
            return name is null or "C" or "POSIX" ? CultureInfo.InvariantCulture : CultureInfo.GetCultureInfo(name);
        }
        catch (CultureNotFoundException)
        {
            return CultureInfo.InvariantCulture;
        }
    }

    /// <summary>Even a local zone at UTC is not <see cref="TimeZoneInfo.Utc"/>: .NET tells the kinds of time apart by that.</summary>
    private static TimeZoneInfo ZoneNamed(string? name) =>
        name is not null && TimeZoneInfo.TryFindSystemTimeZoneById(name.TrimStart(':'), out var zone)
            && !ReferenceEquals(zone, TimeZoneInfo.Utc)
            ? zone
            : TimeZoneInfo.CreateCustomTimeZone("UTC", TimeSpan.Zero, "UTC", "UTC");
}
