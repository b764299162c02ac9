using System.Runtime.InteropServices;
using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>What the stage of actors shows at one line of a story. It has only what the story tells of.</summary>
/// <param name="Actors">Each comes after its parent.</param>
/// <param name="Hops">The line's message, those that have led to it, and those that are under way between nodes.</param>
/// <param name="Acting">The id of the actor that the line is about; null for a line about the cluster, a server or the set-up.</param>
internal sealed record StoryScene(ShownActor[] Actors, ShownHop[] Hops, int? Acting)
{
    private const int MaxLetters = 70;

    /// <returns>One for each row.</returns>
    public static List<StoryScene> Of(IEnumerable<StoryRow> rows, StorySteps steps)
    {
        var scenes = new List<StoryScene>();
        var state = ActorsState.Empty;
        var done = 0;
        foreach (var row in rows)
        {
            var end = row.Action?.Acts is [.., var last] ? steps.Of(last).End : steps.All.TakeWhile(step => IsBefore(step, row)).Count();
            state = state.After(CollectionsMarshal.AsSpan(steps.All)[done..Math.Max(done, end)], row.At);
            done = Math.Max(done, end);

            MessageStep? current = null;
            if (row.Action?.Acts is [var first, ..])
            {
                current = steps.Of(first).Step;
            }
            else if (row.Action is { } call)
            {
                current = steps.CallOn(call.Node, row.At);
                state = state.After([current], row.At);
            }

            var frame = new ActorsScene(state, current is null ? [] : steps.All[..done], row.At) { Current = current }.ToFrame(new());
            scenes.Add(new([.. frame.Actors.Select(actor => AsKnown(actor, row, current))], frame.Hops, current?.Actor.Id));
        }

        return scenes;
    }

    /// <summary>A node's end comes before the line that tells of it.</summary>
    private static bool IsBefore(MessageStep step, StoryRow row) =>
        step.At < row.At || (step.At == row.At && step.What == HopEvent.NodeEnded);

    /// <summary>A story does not know what waits in a mailbox. The acting actor says what no arrow shows.</summary>
    private static ShownActor AsKnown(ShownActor actor, StoryRow row, MessageStep? current)
    {
        var text = current?.Hop is null ? row.Action?.Text : row.Action?.Remark;
        return actor with
        {
            Fields = null,
            Mailbox = null,
            Event = actor.Id == current?.Actor.Id && text is not null
                ? new FieldFrame("", Secrets.Shorten(text, MaxLetters), row.IsMishap ? "bad" : "plain")
                : actor.Event,
        };
    }
}
