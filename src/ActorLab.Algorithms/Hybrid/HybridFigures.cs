using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Hybrid;

/// <summary>The last events, each with its timestamp and what its physical clock showed.</summary>
internal static class HybridFigures
{
    private const int MaxEvents = 5;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = run => [Events(run)],
        Label = message => (message as HybridMessage.Stamped)?.Sent.ToString(),
        IsPlumbing = message => message is HybridMessage.Accepted,
    };

    private static Timeline Events(RunSoFar run)
    {
        var events = run.Turns.Index()
            .Where(one => one.Item is { Before: HybridState before, After: HybridState after } && before.Disk != after.Disk)
            .Select(one => one.Index).TakeLast(MaxEvents);
        var arrows = run.Messages.Where(sent => sent.Message is HybridMessage.Stamped)
            .Select(sent => new Arrow($"{sent.SentIn}", sent.ReceivedIn?.ToString() ?? sent.To.Node.Name, ""));
        return new Timeline(
            "Timestamps", "A timestamp is (the latest physical time heard of, a counter). In orange events that time is ahead of the "
            + "node's own clock, and the counter must keep effects after their causes.",
            [.. run.All<HybridState>().Select(one => one.Node.Name)],
            run.SpotsOf(events, place => BoxOf(((HybridState)run.Turns[place].After).Disk)))
        {
            Arrows = [.. arrows.TakeLast(2 * MaxEvents)],
        };
    }

    private static Box BoxOf(HybridDisk disk) =>
        new($"{disk.Clock}\nclock {ClockText.Moment(disk.Physical)}", disk.Clock.Wall > disk.Physical ? Ink.Orange : Ink.Blue);

    private static ActorCard? CardOf(object state) => state switch
    {
        HybridState process => new(("clock", $"{process.Disk.Clock}")) { Face = $"{process.Disk.Clock}" },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        HybridState process => [$"its clock is {process.Disk.Clock}"],
        _ => [],
    };
}
