using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>The record of a run, as its readers get it.</summary>
/// <param name="Stretches">Of its steps, the oldest first.</param>
/// <param name="State">The actors at its end.</param>
/// <param name="LifeOf">Tells what a node is doing then.</param>
/// <param name="Now">That time.</param>
public sealed record MessageRecord(IReadOnlyList<MessageStep[]> Stretches, ActorsState State, Func<string, NodeState> LifeOf, long Now)
{
    /// <summary>What it cannot see; null if it has every message.</summary>
    public string? Remark { get; init; }

    public (string Text, Tone Tone) EndingOf(RequestTrail trail) =>
        new TrailEnding(trail, State, LifeOf, Now) { IsPartial = Remark is not null }.Tell();

    public TrailFrame FrameOf(RequestTrail trail, bool withAkka, MessageStep? current) =>
        TrailDiagram.Of(trail, EndingOf(trail), withAkka, current);

    /// <summary>The steps that a reader may want to find, the newest first.</summary>
    /// <param name="words">What its sentence or its message must have; empty for any.</param>
    /// <param name="which">What kind of steps.</param>
    public IEnumerable<RecordLine> Find(string words, WantedSteps which)
    {
        for (var stretch = Stretches.Count - 1; stretch >= 0; stretch--)
        {
            for (var place = Stretches[stretch].Length - 1; place >= 0; place--)
            {
                var step = Stretches[stretch][place];
                if (Is(step, which) && HopWords.LineOf(step) is var line && HasAll($"{line.Text} {step.Hop?.Message.Text}", words))
                {
                    yield return line with { Moment = stretch, Step = place };
                }
            }
        }
    }

    public static bool HasAll(string text, string words) =>
        words.Split(' ', StringSplitOptions.RemoveEmptyEntries).All(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));

    private static bool Is(MessageStep step, WantedSteps which)
    {
        var isOwn = step.Hop?.Is(HopTraits.Own) ?? step.Actor.Kind is PlaceKind.Own or PlaceKind.Code;
        return which switch
        {
            WantedSteps.Requests => isOwn && step.What == HopEvent.Sent && step.Hop!.Is(HopTraits.Question),
            WantedSteps.Troubles => isOwn && HopWords.IsTrouble(step),
            WantedSteps.Akka when !isOwn => step.What is HopEvent.Sent or HopEvent.Lost,
            _ => isOwn && step.What is not (HopEvent.Arrived or HopEvent.Taken or HopEvent.Flowed),
        };
    }
}

public enum WantedSteps
{
    /// <summary>Those of the program's own messages and actors.</summary>
    Own,
    Requests,

    /// <summary>Those at which a message has come to nothing.</summary>
    Troubles,

    /// <summary>Akka's own messages too.</summary>
    Akka,
}

/// <summary>The commands of <c>message</c> that read, on processes and in a browser alike.</summary>
/// <param name="read">Gives the record.</param>
/// <param name="nameOf">Names a time.</param>
public sealed class MessageQueries(Func<CancellationToken, Task<MessageRecord>> read, Func<long, string> nameOf)
{
    public Command[] All =>
    [
        FaultSyntax.Reading(
            "message list Deposit", "Lists the program's last messages, each with its number.",
            Parameter.Text("words", "only those that have all of these", 200).Optional(),
            Parameter.Choice("show", "what to list", "own", "requests", "troubles", "akka").AsSwitch().Or("own"),
            Parameter.Integer("lines", "how many").Between(1, 1_000).AsSwitch().Or(20)) with { Handler = List },
        FaultSyntax.Reading(
            "message follow 12", "Shows all that a request has caused, and its answer or where it has stopped.",
            Parameter.Integer("number", "of any of its messages").Between(1, int.MaxValue),
            Parameter.Flag("akka", "with Akka's own messages")) with { Handler = Follow },
    ];

    private async Task List(CommandContext c, CancellationToken cancellationToken)
    {
        var record = await read(cancellationToken).ConfigureAwait(false);
        var which = Enum.Parse<WantedSteps>(c.Text("show"), ignoreCase: true);
        var lines = record.Find(c.TextOrNull("words") ?? "", which).Take((int)c.Integer("lines")).Reverse().ToList();
        if (lines.Count == 0)
        {
            c.Line($"No message matches. {record.Remark}".TrimEnd(), Tone.Dim);
            return;
        }

        c.Table(["time", "number", "what happened"], lines.Select(Cell[] (line) =>
            [nameOf(line.At), line.Hop == 0 ? "" : $"{line.Hop}", new Cell(line.Text, line.IsTrouble ? Tone.Bad : Tone.Plain)]));
    }

    private async Task Follow(CommandContext c, CancellationToken cancellationToken)
    {
        var record = await read(cancellationToken).ConfigureAwait(false);
        var trail = RequestTrail.Of((int)c.Integer("number"), record.Stretches)
            ?? throw new CommandFailed($"The record has no message {c.Integer("number")}: message list shows those that it has.");
        var showsAll = c.Flag("akka") || !trail.First.Is(HopTraits.Own);
        var steps = trail.Steps.Where(
            step => (showsAll || step.Hop!.Is(HopTraits.Own)) && step.What is not (HopEvent.Taken or HopEvent.Arrived));
        c.Table(["after", "number", "cause", "what happened"], steps.Select(Cell[] (step) =>
        [
            step.At == trail.First.At ? "" : HopWords.Span(step.At - trail.First.At), $"{step.Hop!.Id}",
            step.What == HopEvent.Sent && step.Hop.Id != trail.First.Id ? $"{step.Hop.Cause}" : "", HopWords.SentenceOf(step),
        ]));
        var (ending, tone) = record.EndingOf(trail);
        c.Line(ending, tone);
        if (record.Remark is { } remark)
        {
            c.Line(remark, Tone.Dim);
        }
    }
}
