using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Says in a sentence what made an invariant of a running scenario false.</summary>
public sealed class BreachWords(Scenario scenario, LiveForm form, RecordedWorld world)
{
    private const int MaxValues = 4;
    private const int MaxValueText = 160;

    /// <param name="verdict">What the present world has just violated.</param>
    /// <param name="where">The role that took the turn, or went down.</param>
    /// <param name="turn">Null if it went down.</param>
    public string Of(RecordedVerdict verdict, Address where, Happening? turn) =>
        $"After {where} {Did(turn)}, {(verdict.Error is { } error ? $"its check threw {error.TrimEnd('.')}" : Why(verdict.Property, turn))}.";

    /// <summary>The form's clause on a breach, or else the property's if this world violates it; null if neither has one.</summary>
    public static string? OwnWords(LiveForm form, Property property, IWorld world)
    {
        if (form.Explain(property.Name, world) is { } clause)
        {
            return clause;
        }

        try
        {
            return property is Property.Always always && !always.Holds(world) ? always.Explain?.Invoke(world)?.TrimEnd('.') : null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return null; // The breach must be reported even if its explanation throws.
        }
    }

    private static string Did(Happening? turn) => turn?.Input switch
    {
        null => "went down",
        Input.Deliver deliver => $"received {MessageNames.Of(deliver.Message)} from {deliver.Sender}",
        Input.Expire expire => $"had its timer {expire.Timer} expire",
        _ => "booted",
    };

    /// <summary>The algorithm's own words, or else what the turn changed in the observers and in its role.</summary>
    private string Why(Property property, Happening? turn)
    {
        if (OwnWords(form, property, world) is { } clause)
        {
            return clause;
        }

        var seen = turn is null ? null : scenario.Seen(turn);
        var values = seen is null ? [] : scenario.Observers
            .SelectMany((observer, i) => Canonical.Changes(world.ObservedBefore[i], world.Observed(observer))
                .Select(change => change.Path == "" ? change with { Path = observer.Name } : change))
            .Concat(Canonical.Changes(seen.Before, seen.After))
            .Take(MaxValues).Select(change => SafeText.Shorten($"{change.Path} = {change.After}", MaxValueText)).ToList();
        return values.Count == 0 ? "it was false" : $"it was false with {string.Join("; ", values)}";
    }
}
