using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>Whole numbers among the arguments of an operation.</summary>
internal static class NumberParameter
{
    public static OperationParameter Required(string name, string summary, int min, int max, int example) =>
        new(name, summary, 20, Example: $"{example}") { Range = (min, max) };

    public static OperationParameter Optional(string name, string summary, int min, int max) => new(name, summary, 20, Optional: true) { Range = (min, max) };

    /// <exception cref="FormatException">It is out of range, or missing and has no default.</exception>
    public static int In(this OperationParameter parameter, Map<string, string> given, int? otherwise = null)
    {
        var (text, (min, max)) = (given.FindOr(parameter.Name, $"{otherwise}"), parameter.Range!.Value);
        return int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new FormatException($"{parameter.Name} must be a whole number from {min} to {max}, not '{text}'.");
    }
}
