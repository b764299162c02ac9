using System.Globalization;

namespace ActorLab.Core;

/// <summary>An upper or lower bound on a frequency or a mean.</summary>
/// <param name="Value">The bound, inclusive.</param>
/// <param name="IsUpper">True for "at most", false for "at least".</param>
public readonly record struct Limit(double Value, bool IsUpper)
{
    public static Limit AtMost(double value) => new(value, IsUpper: true);

    public static Limit AtLeast(double value) => new(value, IsUpper: false);

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"at {(IsUpper ? "most" : "least")} {Value}");
}
