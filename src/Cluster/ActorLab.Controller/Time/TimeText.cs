using ActorLab.Core;
using static ActorLab.Workbench.SlowStep;

namespace ActorLab.Controller;

/// <summary>Held time on the console.</summary>
public static class TimeText
{
    private const int MaxRows = 40;
    private const int MaxText = 70;

    public static string SpeedOf(int slow) => slow == 1 ? "step by step, as fast as real time" : $"{slow} times slower";

    public static string WaitingIn(TimeState time, bool hasTimers) =>
        $"with {Counted.Of(time.Flights.Count(flight => !flight.IsLost), "message")} in flight"
            + (hasTimers ? $" and {Counted.Of(time.Timers.Count, "timer")} armed" : "");

    public static void Show(OutputWriter output, string scenario, TimeState time, bool hasTimers)
    {
        output.Line(
            $"{scenario} {(time.Slow is { } slow ? $"runs {SpeedOf(slow)}" : "is paused")} at {Millis(time.Now)}, "
            + WaitingIn(time, hasTimers));
        if (time.Flights.Count > 0)
        {
            output.Table(
                [Column.Right("message"), Column.Right("arrives in"), "from", "to", "says"],
                time.Flights.Take(MaxRows).Select(flight => new Cell[]
                {
                    flight.Id, flight.IsLost ? Cell.Bad("lost") : Millis(flight.Due - time.Now), flight.Message.Key.From, flight.Message.To,
                    new($"{(flight.Message.IsLie ? "a lie: " : "")}{SafeText.Shorten(flight.Message.Text, MaxText)}"),
                }));
        }

        if (time.Timers.Count > 0)
        {
            output.Table(
                ["timer", "of", Column.Right("expires in")],
                time.Timers.OrderBy(timer => timer.Due).Take(MaxRows)
                    .Select(timer => new Cell[] { timer.Name, timer.Role, Millis(timer.Due - time.Now) }));
        }

        if (Math.Max(time.Flights.Count, time.Timers.Count) > MaxRows)
        {
            output.Line($"Only the next {MaxRows} are listed.", Tone.Dim);
        }
    }
}
