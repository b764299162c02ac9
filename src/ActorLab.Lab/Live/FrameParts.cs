using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Turns what the nodes and the controller report into the records of a frame.</summary>
internal static class FrameParts
{
    private const int MaxFlights = 300;
    private const int MaxSteps = 12;

    /// <summary>As much of a scenario's held time as a page can show.</summary>
    public static TimeFrame ToFrame(this TimeState time) => new(
        time.Now,
        [.. time.Flights.Take(MaxFlights).Select(ToFrame)],
        [.. time.Timers.OrderBy(timer => timer.Due).Take(MaxFlights).Select(ToFrame)],
        [.. time.Steps.TakeLast(MaxSteps).Select(step => new StepFrame(step.Number, step.At, step.Turn))])
    {
        Slow = time.Slow,
        Until = time.Until,
        LastStep = time.LastStep,
    };

    public static RowFrame ToFrame(this GlimpseRow row) => new(row.Name, [.. row.Cells], row.First, row.Note, row.ShouldAgree);

    public static SampleFrame ToFrame(this SeenMessage seen) =>
        new(seen.To, seen.Name, seen.IsLost, seen.Age, seen.IsLie, seen.FromRole, seen.ToRole);

    public static PeriodFrame ToFrame(this Period period)
    {
        var (answered, refused, unknown, millis, maxMillis) = period.Counts;
        return new(period.From, period.To, new CountsFrame(answered, refused, unknown, millis, maxMillis));
    }

    private static TimerFrame ToFrame(ArmedTimer timer) => new(timer.Role, timer.Name, timer.Due, timer.Length);

    private static FlightFrame ToFrame(Flight flight) =>
        new(flight.Id, ToFrame(flight.Message), flight.Left, flight.Due, flight.From, flight.To, flight.IsOnLink, flight.IsLost);

    private static MessageFrame ToFrame(SlowMessage message) => new(
        new SenderFrame(message.Key.From, message.Key.Number), message.To, message.Name, message.Label, message.Text, message.IsLie,
        message.LostTo, message.Delay, message.Overtakes);
}
