using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// A long story with a traitor, made to fit a screen. A step is one line with the role's notes. Only the marked steps keep details: a lie
/// says where it differs from a true message, and any other marked step says what it changed.
/// </summary>
internal static class StoryOutline
{
    private const int MaxWidth = 130;
    private const int MaxDifferences = 3;
    private const string Indent = "      ";

    /// <summary>The lines of the outline. The marks of a step are asked for by its number: from 1, and 0 for a first boot.</summary>
    public static IEnumerable<string> Of(Story story, Func<StoryStep, int, IEnumerable<string>> marksOf)
    {
        var steps = story.Boots.Select(boot => (Step: boot, Number: 0)).Concat(story.Steps.Select((step, i) => (step, i + 1)));
        foreach (var (step, number) in steps)
        {
            var marks = marksOf(step, number).ToList();
            var notes = step.Effects.OfType<Effect.Note>().Where(note => !note.IsOfBetrayal).Select(note => note.Text).ToList();
            if (number == 0 && marks.Count == 0 && notes.Count == 0)
            {
                continue;
            }

            var remark = notes.Count == 0 ? "" : $"  # {string.Join("; ", notes)}";
            yield return Fit($"{(number == 0 ? "-" : $"{number}"),3} {HeadOf(step)}{remark}");
            var lies = step.Effects.OfType<Effect.Send>().Where(send => TraitorNotes.IsLie([.. step.Effects], send)).ToList();
            var details = lies.Count > 0 ? lies.SelectMany(lie => Tell(lie, step.Where, story))
                : marks.Count > 0 ? step.Changes.Select(change => $"{change}")
                : [];
            foreach (var detail in details.Append(step.Torn).OfType<string>())
            {
                yield return Fit(Indent + detail);
            }

            foreach (var mark in marks)
            {
                yield return Indent + mark;
            }
        }
    }

    private static string HeadOf(StoryStep step) => step is { Kind: StepKind.Deliver, Input: Input.Deliver deliver }
        ? $"{step.Where} receives {MessageNames.Of(deliver.Message)} from {deliver.Sender}"
        : step.Text;

    /// <summary>Compares a lie with the most similar true message that the traitor sends to another role, if one is close.</summary>
    private static IEnumerable<string> Tell(Effect.Send lie, Address traitor, Story story)
    {
        var truths =
            from step in story.Boots.Concat(story.Steps)
            where step.Where == traitor
            from send in step.Effects.OfType<Effect.Send>()
            where send.To != lie.To && send.Message.GetType() == lie.Message.GetType() && !TraitorNotes.IsLie([.. step.Effects], send)
            let differences = Canonical.Differences(send.Message, lie.Message)
            where differences.Count is > 0 and <= MaxDifferences
            orderby differences.Count, differences.Sum(one => one.Before.Length + one.After.Length)
            select (send.To, Differences: differences);
        if (truths.ToList() is not [var truth, ..])
        {
            return [$"sends {Canonical.Text(lie.Message)} to {lie.To}"];
        }

        return
        [
            $"sends {MessageNames.Of(lie.Message)} to {lie.To}, unlike the one to {truth.To}:",
            .. truth.Differences.Select(one => $"  {(one.Path == "" ? "it" : one.Path)} is {one.After}, not {one.Before}"),
        ];
    }

    private static string Fit(string line) => SafeText.Shorten(line, MaxWidth);
}
