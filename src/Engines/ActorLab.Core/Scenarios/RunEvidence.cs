namespace ActorLab.Core;

/// <summary>Whether one run has tested one property, by the property's <see cref="Coverage"/>. A host shows it turns and worlds.</summary>
public sealed class RunEvidence(Coverage coverage)
{
    private long _count;

    public bool IsFound => _count > 0;

    public bool ReadsTurns => coverage.Count is null;

    /// <summary>Null for a property that declares nothing, which every step tests.</summary>
    public static RunEvidence? For(Property property) => property.TestedBy is { } declared ? new(declared) : null;

    /// <param name="turn">As <see cref="Scenario.Seen"/> returns it.</param>
    public void See(Happening turn) => _count += coverage.CountIn(turn);

    public void See(IWorld world)
    {
        if (!IsFound)
        {
            _count = coverage.CountIn(world);
        }
    }

    /// <summary>How many events were judged up to the present world, and a sentence that also says what was left out.</summary>
    public (long Count, string Sentence) Describe(IWorld world)
    {
        _count = Math.Max(_count, coverage.CountIn(world));
        var judged = !IsFound ? $"No {coverage.Noun} has been checked yet."
            : coverage.IsCondition ? $"Checked on at least one {coverage.Noun}."
            : $"Checked on {Counted.Of(_count, coverage.Noun)}.";
        return (_count, $"{judged} {coverage.LeftOut(world)}".TrimEnd());
    }
}
