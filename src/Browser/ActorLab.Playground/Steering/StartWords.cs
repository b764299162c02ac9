using ActorLab.Checking;

namespace ActorLab.Playground;

/// <summary>What sets each of the ways in which a run can start apart from the others.</summary>
internal static class StartWords
{
    private const int MaxText = 200;

    /// <summary>For a reader: what the roles say of their start. Their first values are added if that leaves two starts alike.</summary>
    public static List<string> SentencesOf(Subject subject, List<StoryStep> starts)
    {
        var said = Differences(starts, ReasonOf, "; ");
        return said.Distinct().Count() == said.Count ? said : Differences(starts, boot => ReasonOf(boot).Concat(ValuesOf(boot)), "; ");

        IEnumerable<string> ReasonOf(StoryStep boot) =>
            boot.After is not null && StepWords.Of(subject, boot).Why is { Length: > 0 } why ? [$"{boot.Where.Node} {why}"] : [];
    }

    /// <summary>For the patterns of <c>model open --start</c>, which name fields and notes.</summary>
    public static List<string> FieldsOf(List<StoryStep> starts) => Differences(starts, FieldsOf, ", ");

    private static List<string> Differences(List<StoryStep> starts, Func<StoryStep, IEnumerable<string>> factsOf, string separator)
    {
        var facts = starts.ConvertAll(start => start.Boots.SelectMany(factsOf).ToList());
        var common = facts[0].FindAll(fact => facts.TrueForAll(start => start.Contains(fact)));
        return facts.ConvertAll(start => SafeText.Shorten(string.Join(separator, start.Where(fact => !common.Contains(fact))), MaxText));
    }

    private static IEnumerable<string> ValuesOf(StoryStep boot) => boot.After is null
        ? boot.Changed.Select(change => $"{change.Path} is {change.After}")
        : StateOf(boot).Select(field => $"{boot.Where.Node}'s {field.Name.ToLowerInvariant()} is {field.Value}");

    private static IEnumerable<string> FieldsOf(StoryStep boot) => boot.After is null
        ? StepWords.ChangesOf(boot)
        : StateOf(boot).Select(field => $"{boot.Where.Node} {field.Name} = {field.Value}")
            .Concat(boot.Effects.OfType<Effect.Note>().Select(note => $"{boot.Where.Node} {note.Text}"));

    private static IEnumerable<(string Name, string Value)> StateOf(StoryStep boot) =>
        Canonical.ChangesWithoutBefore(null, boot.After).Select(field => (field.Path.Split('.')[^1], field.After));
}
