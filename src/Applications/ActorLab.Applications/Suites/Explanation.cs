using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Why a test is flaky, in words.</summary>
/// <param name="Cause">See <see cref="TestVerdict.Cause"/>.</param>
/// <param name="Sentence">When it fails.</param>
/// <param name="Details">The lines of code, and each departure from first-come order.</param>
internal sealed record Explanation(string? Cause, string Sentence, IReadOnlyList<string> Details)
{
    public const string Order = "order", Slowness = "slowness", Chance = "chance";

    /// <param name="shrunk">A traced run of the smallest schedule with another result than the plain one.</param>
    /// <param name="nearest">A traced run of the schedule next to it, which ends as the plain one does.</param>
    /// <param name="plainPasses">If it does not, then <paramref name="shrunk"/> is the run that passes.</param>
    public static Explanation Of(TestOutcome shrunk, TestOutcome nearest, bool plainPasses)
    {
        var traced = shrunk.Traced.Where(one => one.Departure.Kind != DepartureKind.Switch || !IsHeldAfter(one, shrunk)).ToList();
        if (traced.Count == 0)
        {
            return new(Chance, "It fails for some random numbers or hash codes, in the same order of steps.", []);
        }

        var stalls = traced.FindAll(one => one.Departure.Kind == DepartureKind.Stall);
        var cause = stalls.Count > 0 ? Slowness : Order;
        var when = plainPasses ? "It fails when" : "It fails unless";
        var steps = traced.ConvertAll(ClauseOf);
        if (stalls.Count == 0 && Overtaking(shrunk.Deliveries, nearest.Deliveries) is var (first, second))
        {
            var lines = new[] { first, second }.Where(one => one.Line is not null).Select(one => $"{one.Message} is sent at {one.Line}.");
            return new(
                cause, $"{when} {NameOf(first)} reaches {first.To} before {NameOf(second)}.",
                [.. lines, .. steps.Select((step, at) => $"{(at == 0 ? "That happens" : "And")} when {step}.")]);
        }

        var main = traced.IndexOf(stalls.Count > 0 ? stalls[^1] : traced[^1]);
        var others = steps.Where((_, at) => at != main);
        return new(cause, $"{when} {steps[main]}.", [.. others.Select(step => $"That takes this too: {step}.")]);
    }

    /// <summary>Such a switch is told with the wait or the stall that follows it.</summary>
    private static bool IsHeldAfter(TracedDeparture change, TestOutcome run)
    {
        var next = change.Departure.Step with { Round = change.Departure.Step.Round + 1 };
        return run.Traced.Any(one => one.Departure.Step == next && one.Departure.Kind != DepartureKind.Switch);
    }

    private static string ClauseOf(TracedDeparture traced) => traced.Departure.Kind switch
    {
        DepartureKind.Stall => $"this step is {traced.Departure.Time.TotalMilliseconds:N0} ms late or more: {traced.Step}",
        DepartureKind.Wait when traced.Until == traced.Step => $"{traced.Step} runs before the earlier one of its kind",
        DepartureKind.Wait => $"{traced.Until} runs before {traced.Step}",
        _ when traced.Until is { } line => $"other work runs while a thread is at {line}",
        _ => $"other work runs in the middle of {traced.Step}",
    };

    /// <summary>The earliest two messages that reach one receiver in this order in one run, and the other way round in the other.</summary>
    private static (Delivery First, Delivery Second)? Overtaking(IReadOnlyList<Delivery> run, IReadOnlyList<Delivery> other)
    {
        var expected = other.GroupBy(one => one.To).ToDictionary(same => same.Key, same => new Queue<Delivery>(same));
        foreach (var delivery in run)
        {
            if (expected.GetValueOrDefault(delivery.To)?.TryDequeue(out var usual) == true && !AreAlike(usual!, delivery))
            {
                return expected[delivery.To].Any(later => AreAlike(later, delivery)) ? (delivery, usual!) : null;
            }
        }

        return null;
    }

    private static bool AreAlike(Delivery one, Delivery other) => one.Message == other.Message && one.From == other.From;

    private static string NameOf(Delivery delivery) =>
        delivery.From is null ? delivery.Message : $"{delivery.Message} from {SafeText.Shorten(delivery.From, 100)}";
}
