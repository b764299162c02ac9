namespace ActorLab.Agent;

/// <summary>Compares a read model with the events that it is made of.</summary>
internal static class ReadModels
{
    /// <returns>Null if both have each key equally often; otherwise what is wrong, or <see cref="NoEvidence"/>.</returns>
    public static object? Compare<TKey>(TKey[] stored, TKey[] applied)
        where TKey : notnull
    {
        // The description may name the wrong events.
        if (stored.Length == 0)
        {
            return new NoEvidence("The journal has no event of that type with that tag or id to compare with.");
        }

        var inJournal = stored.CountBy(key => key).ToDictionary();
        var inModel = applied.CountBy(key => key).ToDictionary();
        var wrong = stored.Union(applied).Where(key => inJournal.GetValueOrDefault(key) != inModel.GetValueOrDefault(key)).ToList();
        if (wrong is not [var first, ..])
        {
            return null;
        }

        var what = (inJournal.GetValueOrDefault(first), inModel.GetValueOrDefault(first)) switch
        {
            (_, 0) => $"has skipped the event {first}",
            (0, _) => $"has {first}, which the journal lacks",
            var (expected, found) => $"has applied the event {first} {Times(found)}, and the journal has it {Times(expected)}",
        };
        return $"the read model {what}.{(wrong.Count > 1 ? $" It is wrong about {wrong.Count - 1} more." : "")}";
    }

    private static string Times(int count) => count switch
    {
        1 => "once",
        2 => "twice",
        _ => $"{count} times",
    };
}
