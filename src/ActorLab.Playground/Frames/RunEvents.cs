namespace ActorLab.Playground;

/// <summary>A moment with a name on the time line. Its kind is <c>fault</c> or that of a highlight.</summary>
internal sealed record EventFrame(int At, string Kind, string Text);

/// <summary>The moments of a branch that are worth jumping to.</summary>
internal static class RunEvents
{
    private const int MaxEvents = 30;
    private const int MaxText = 32;

    /// <summary>The newest first.</summary>
    public static EventFrame[] Of(Run run)
    {
        var events = new List<EventFrame>();
        for (var moment = run.Branch[^1]; moment.Before is { } before && events.Count < MaxEvents; moment = before)
        {
            moment.Name ??= NameOf(run.Subject, before.Scene, moment.Scene);
            if (moment.Name is ({ Length: > 0 } kind, var text))
            {
                events.Add(new EventFrame(moment.Number, kind, SafeText.Shorten(text, MaxText)));
            }
        }

        return [.. events];
    }

    private static (string Kind, string Text) NameOf(Subject subject, Scene before, Scene scene)
    {
        if (scene.Down != before.Down)
        {
            return ("fault", scene.Down.Except(before.Down) is [var crashed, ..] ? $"{crashed} crashes" : "restart");
        }

        if (scene.Cuts != before.Cuts)
        {
            return ("fault", scene.Cuts.IsEmpty ? "healed" : "partition");
        }

        foreach (var turn in scene.Turns)
        {
            if (subject.Scenario?.HighlightOf(turn) is { } highlight)
            {
                return (NodePart.NameOf(highlight.Kind), $"{turn.Where.Node} {highlight.Text}");
            }
        }

        return ("", "");
    }
}
