using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.TrueTime;

/// <summary>The last poll: each master's interval, and the interval that the daemon made of them.</summary>
internal static class TrueTimeFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = state => state is DaemonState { Fix: { } fix }
            ? Cards.OfFacts(FactsOf(state)) with { Face = new Box($"± {ClockText.Span(fix.Time.Epsilon())}", Ink.Purple) }
            : null,
        Figures = Draw,
        Label = message => message switch
        {
            TimeMessage.Poll => "time?",
            TimeMessage.Reading reading => TextOf(new ClockInterval(reading.Earliest, reading.Latest)),
            _ => null,
        },
    };

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var concluded =
            run.Turns.LastOrDefault(turn => turn is { Before: DaemonState { Poll: not null }, After: DaemonState { Poll: null } });
        if (concluded is not { After: DaemonState { Fix: { } fix } daemon })
        {
            return [new Grid("Intervals", "The daemon has not finished a poll yet.", [])];
        }

        var readings = from sent in run.Messages
                       let reading = sent.Message as TimeMessage.Reading
                       where sent.To == concluded.Where && sent.ReceivedIn is not null && reading?.SentAt == fix.At
                       orderby sent.From
                       let isOutvoted = daemon.Outvoted.Contains(sent.From.Node)
                       select (
                           Lane: $"master {sent.From.Node}{(isOutvoted ? ", outvoted" : "")}",
                           Time: new ClockInterval(reading.Earliest - RoundTripOf(run, sent), reading.Latest),
                           Ink: isOutvoted ? Ink.Bad : Ink.Blue);
        var bars = readings.DistinctBy(bar => bar.Lane).Append((Lane: $"daemon {concluded.Where.Node}", fix.Time, Ink: Ink.Purple))
            .ToList();
        var spots = bars.Select(bar =>
            new Spot("", bar.Lane, PlaceOf(bar.Time.Earliest), new Box(TextOf(bar.Time), bar.Ink)) { Until = PlaceOf(bar.Time.Latest) });
        return
        [
            new Timeline(
                "Intervals", "Each master's answer puts the time of the poll in an interval, widened by the round trip. The daemon "
                + "keeps what a majority allows. Far times are drawn nearer than they are.", [.. bars.Select(bar => bar.Lane)], [.. spots]),
        ];

        double PlaceOf(long time) => Math.Asinh((time - fix.Time.Midpoint()) / (fix.Time.Epsilon() + 1.0));
    }

    private static long RoundTripOf(RunSoFar run, PastMessage answer)
    {
        var asked = run.Turns.LastOrDefault(turn =>
            turn.Where == answer.To && turn.Sent<TimeMessage.Poll>()?.SentAt == ((TimeMessage.Reading)answer.Message).SentAt);
        var received = run.Turns[answer.ReceivedIn!.Value];
        return (RunSoFar.ClockOf(received)?.Midpoint() - RunSoFar.ClockOf(asked ?? received)?.Midpoint()) ?? 0;
    }

    private static string TextOf(ClockInterval time) => $"{ClockText.Moment(time.Midpoint())} ± {ClockText.Span(time.Epsilon())}";

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        DaemonState daemon =>
            [daemon.Poll is null ? null : "polls the masters", daemon.Fix is { } fix ? $"its last poll gave {fix.Time}" : null],
        _ => [],
    };
}
