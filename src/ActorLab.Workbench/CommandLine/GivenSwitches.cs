using System.CommandLine;
using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What a user typed, as against the defaults that a parsed command line also has.</summary>
internal static class GivenSwitches
{
    public static bool IsGiven(this ParseResult parsed, Option option) => parsed.GetResult(option) is { Implicit: false };

    /// <returns>Null if it was left out.</returns>
    public static string? Given(this ParseResult parsed, Option<string> option) =>
        parsed.IsGiven(option) ? parsed.GetRequiredValue(option) : null;

    public static bool IsGiven(this ParseResult parsed, string name) =>
        parsed.GetResult(name) is System.CommandLine.Parsing.OptionResult { Implicit: false };

    /// <returns>Null if it was left out.</returns>
    public static string? Given(this ParseResult parsed, string name) => parsed.IsGiven(name) ? parsed.GetValue<string>(name) : null;

    /// <exception cref="BadInput">It is no whole number.</exception>
    public static long SeedOf(string text) => long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var seed)
        ? seed
        : throw new BadInput($"--seed needs a whole number, not \"{SafeText.Shorten(text, 60)}\".");
}
