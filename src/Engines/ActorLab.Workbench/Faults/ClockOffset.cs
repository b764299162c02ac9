using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>How users write that a clock is ahead or behind.</summary>
internal static class ClockOffset
{
    /// <summary>Reads <c>300ms</c> or <c>-2s</c> as microseconds.</summary>
    /// <exception cref="BadInput">It is not a time, or too long.</exception>
    public static long Parse(string text) =>
        Durations.TryParse(text is ['-' or '+', .. var rest] ? rest : text, out var size) && size <= ClockPlan.MaxOffset
            ? (long)Math.Round(size.TotalMicroseconds) * (text[0] == '-' ? -1 : 1)
            : throw new BadInput(
                $"The offset must be a time of at most {Durations.Format(ClockPlan.MaxOffset)}, such as 300ms or -2s, not \"{text}\".");
}
