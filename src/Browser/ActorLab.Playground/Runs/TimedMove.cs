using System.Globalization;

namespace ActorLab.Playground;

/// <summary>A command as links store it: its time in microseconds and its line, such as <c>@1500 node kill n1</c>.</summary>
public static class TimedMove
{
    public static string Of(long time, string line) => string.Create(CultureInfo.InvariantCulture, $"@{time} {line}").TrimEnd();

    public static (long Time, string Line) Parse(string move)
    {
        var parts = move.Split(' ', 2);
        return parts[0] is ['@', .. var digits] && long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var time)
            ? (time, parts.ElementAtOrDefault(1) ?? "")
            : throw new BadInput($"\"{SafeText.Shorten(move, 60)}\" is not a move of a watched run.");
    }

    /// <summary>The commands that lead to a moment, and then its time without a line.</summary>
    public static string[] UpTo<TMoment>(TMoment moment, long time)
        where TMoment : Moment<TMoment>
    {
        List<string> moves = [Of(time, "")];
        for (var earlier = moment.LastMove; earlier is not null; earlier = earlier.Before?.LastMove)
        {
            moves.Add(earlier.Move);
        }

        moves.Reverse();
        return [.. moves];
    }
}
