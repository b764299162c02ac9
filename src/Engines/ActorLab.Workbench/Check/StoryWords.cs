using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A story of the checker for a reader: its steps, marks at those that matter, and the values with which it ends.</summary>
/// <param name="name">Of the scenario or model.</param>
/// <param name="target">What was checked.</param>
/// <param name="forms">The algorithm's forms on a cluster, whose words for a violation serve where the property has none.</param>
public sealed class StoryWords(string name, CheckTarget target, Seq<ClusterForm> forms)
{
    public const string Mark = "<== ";

    private const int MaxFacts = 6;
    private const int MaxFactLength = 160;
    private const int MaxLinesInFull = 50;
    private const int MaxWidthInFull = 200;

    public static StoryWords For(AlgorithmSet algorithms, string name, CheckTarget target) =>
        new(name, target, target.Scenario is null ? [] : FormsOf(algorithms, name));

    /// <summary>The forms of a scenario's algorithm, the most fitting first.</summary>
    public static Seq<ClusterForm> FormsOf(AlgorithmSet algorithms, string name)
    {
        var family = algorithms.FamilyName(name).Split(':')[0];
        var owner = algorithms.All.FirstOrDefault(one => one.Families.Any(known => known.Name == family));
        return [.. (owner?.OnCluster ?? []).OrderBy(form => form.Name != family)];
    }

    public static void Show(IRenderer renderer, IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            renderer.Show(new Output.Line([line.TrimStart().StartsWith(Mark, StringComparison.Ordinal) ? Cell.Warn(line) : line]));
        }
    }

    /// <param name="story">The story.</param>
    /// <param name="violated">What it breaks; null where a step fails.</param>
    public IEnumerable<string> Counterexample(Story story, Property? violated) =>
        [.. Steps(story, violated), .. Ending(story, violated) is { } ending ? [ending] : Array.Empty<string>()];

    /// <summary>The steps, with the lies marked, and the step after which no run avoids the violation.</summary>
    public IEnumerable<string> Steps(Story story, Property? violated) => LinesOf(story.Marked(MarksOf(story, violated)));

    /// <summary>As <see cref="Counterexample"/>, but a long and wide story with a traitor is told as an outline around its lies.</summary>
    public IEnumerable<string> Brief(Story story, Property? violated)
    {
        var lines = LinesOf(story.ToString());
        var isUnwieldy = lines.Length > MaxLinesInFull && lines.Any(line => line.Length > MaxWidthInFull);
        if (!isUnwieldy || story.LoopsTo is not null || !story.Steps.Any(step => LieIn(step) is not null))
        {
            return Counterexample(story, violated);
        }

        return
        [
            .. StoryOutline.Of(story, MarksOf(story, violated)),
            .. Ending(story, violated) is { } ending ? [ending] : Array.Empty<string>(),
            "This is an outline: lab replay shows every change and message.",
        ];
    }

    private Func<StoryStep, int, IEnumerable<string>> MarksOf(Story story, Property? violated)
    {
        var noReturn = violated is Property.Always always && always != ModelChecker.DeadlockFreedom
            ? Replay(story)?.PointOfNoReturn(always) ?? 0
            : 0;
        return (step, number) => new[]
        {
            LieIn(step),
            violated is Property.Temporal && (step.Kind == StepKind.Crash || step.Torn is not null) && IsForGood(story, step, number)
                ? $"{step.Where.Node} never comes back"
                : null,
            number > 0 && number == noReturn
                ? $"{(number == story.Steps.Count ? "this step" : "from here on, every run")} violates {violated!.Name}"
                : null,
        }.OfType<string>().Select(mark => Mark + mark);
    }

    /// <summary>The steps of a run that breaks nothing, with the algorithm's highlights marked.</summary>
    public IEnumerable<string> Example(Story story) => LinesOf(story.Marked((step, _) =>
        step is { Input: { } input, After: { } after, Counts: true }
        && target.Scenario?.HighlightOf(new Happening(step.Where, input, input is Input.Boot ? null : step.Before, after, step.Effects))
            is { } highlight
            ? [$"{Mark}{step.Where} {highlight.Text}"]
            : []));

    /// <summary>A sentence with the values that make the story a counterexample; null where it has none to tell.</summary>
    public string? Ending(Story story, Property? violated)
    {
        if (violated is null)
        {
            return null;
        }

        if (OwnEnding(story, violated) is { } own)
        {
            return own;
        }

        var broken = StoryPicture.Of(name, target.Scenario, story, violated, null).Violation;
        var facts = (broken?.Facts ?? []).ToList();
        facts = facts.Exists(fact => fact.Matters) ? facts.FindAll(fact => fact.Matters) : facts;
        var values = string.Join("; ", facts.Take(MaxFacts).Select(fact => TextOf(fact, violated)))
            + (facts.Count > MaxFacts ? $"; and {facts.Count - MaxFacts} more" : "");
        return violated is Property.Temporal ? $"{broken?.Reason}{(facts.Count > 0 ? $" In this run, {values}." : "")}"
            : facts.Count > 0 ? $"At the end, {values}."
            : null;
    }

    /// <summary>Names the premise of the property that the story makes false; null if all are true.</summary>
    public string? Headline(Story story, Property? violated) =>
        violated is { Assumes.IsEmpty: false } ? Replay(story)?.HeadlineOf(violated) : null;

    /// <summary>The ending in the algorithm's own terms; null if it has none.</summary>
    public string? OwnEnding(Story story, Property? violated) =>
        violated is Property.Always always && Replay(story)?.InTheEnd(world => OwnWords(forms, always, world)) is { } clause
            ? $"At the end, {clause.TrimEnd('.')}."
            : null;

    private string TextOf(PictureFact fact, Property violated) => SafeText.Shorten(
        violated is Property.Temporal && target.Scenario is not null
            ? $"\"{fact.Of}\" is {fact.Value}"
            : $"{$"{fact.Of} {fact.Path}".Trim()} = {fact.Value}",
        MaxFactLength);

    /// <summary>Why a world violates a property, as a clause of the property or of the algorithm; null if neither has one.</summary>
    public static string? OwnWords(Seq<ClusterForm> forms, Property.Always property, IWorld world) => forms
        .Select(form => (Func<IWorld, string?>?)(seen => form.Live.Explain(property.Name, seen))).Prepend(property.Explain)
        .Select(explain => OrNull(() => explain?.Invoke(world))).FirstOrDefault(clause => !string.IsNullOrWhiteSpace(clause));

    /// <summary>Null for roles that are not deterministic, which the check itself reports.</summary>
    private Replayed? Replay(Story story) => OrNull(() => target.Replay(story.Ordinals, story.LoopsTo));

    /// <summary>A form's words may read an observer that only its scenario on the cluster has.</summary>
    private static T? OrNull<T>(Func<T?> read)
        where T : class
    {
        try
        {
            return read();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return null;
        }
    }

    private static bool IsForGood(Story story, StoryStep crash, int number) =>
        !story.Steps.Skip(Math.Min(number, story.LoopsTo ?? number))
            .Any(later => later.Kind == StepKind.Restart && later.Where.Node == crash.Where.Node);

    /// <summary>A traitor notes each lie, and each message that it withholds.</summary>
    private static string? LieIn(StoryStep step)
    {
        var lies = TraitorNotes.In(step.Effects).Distinct().ToList();
        return lies.Count > 0 ? $"the traitor {step.Where.Node} {string.Join(", and ", lies)}" : null;
    }

    private static string[] LinesOf(string text) => text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
