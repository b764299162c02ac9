using System.CommandLine;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What a user typed, as against the defaults that a parsed command line also has.</summary>
public static class GivenSwitches
{
    private static readonly TimeSpan LongestTime = TimeSpan.FromDays(30);

    public static bool IsGiven(this ParseResult parsed, Option option) => parsed.GetResult(option) is { Implicit: false };

    /// <returns>Null if it was left out.</returns>
    public static string? Given(this ParseResult parsed, Option<string> option) =>
        parsed.IsGiven(option) ? parsed.GetRequiredValue(option) : null;

    /// <exception cref="BadInput">It is no whole number.</exception>
    public static long SeedOf(string text) => long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var seed)
        ? seed
        : throw new BadInput($"--seed needs a whole number, not \"{SafeText.Shorten(text, 60)}\".");

    /// <exception cref="BadInput">It is not a time above 0.</exception>
    public static TimeSpan TimeOf(string name, string text) =>
        Durations.TryParse(text, out var time) && time > TimeSpan.Zero && time <= LongestTime
            ? time
            : throw new BadInput(
                $"{name} needs a time above 0 and up to 30 days, such as 150ms, 2s, 10m or 1h, not \"{SafeText.Shorten(text, 60)}\".");

    /// <inheritdoc cref="TimeOf"/>
    public static TimeSpan Time(this ParseResult parsed, Option<string> option) => TimeOf(option.Name, parsed.GetRequiredValue(option));

    /// <returns>Null if it was left out.</returns>
    /// <inheritdoc cref="TimeOf"/>
    public static TimeSpan? GivenTime(this ParseResult parsed, Option<string> option) =>
        parsed.IsGiven(option) ? parsed.Time(option) : null;

    /// <exception cref="BadInput">It is neither a time nor 0.</exception>
    public static TimeSpan TimeOrZero(this ParseResult parsed, Option<string> option)
    {
        var text = parsed.GetRequiredValue(option);
        if (text == "0")
        {
            return TimeSpan.Zero;
        }

        return Durations.TryParse(text, out var time) && time <= LongestTime
            ? time
            : throw new BadInput($"{option.Name} needs a time of 0 or more, up to 30 days, such as 0, 150ms, 2s or 10m, "
                + $"not \"{SafeText.Shorten(text, 60)}\".");
    }
}
