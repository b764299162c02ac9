using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>The commands that read the record of messages: in the tab, on the simulated machine and on processes alike.</summary>
/// <param name="read">Gives the record.</param>
/// <param name="nameOf">Names a time.</param>
public sealed class MessageQueries(Func<CancellationToken, Task<MessageRecord>> read, Func<long, string> nameOf)
{
    private const int MaxActors = 20;

    /// <summary>For the palette <c>actor</c>.</summary>
    public Command Fields => FaultSyntax.Reading(
        "actor fields basket-1", "Shows the fields of one of the program's actors after its last message, on every node where it lives.",
        Parameter.Text("actor", "its path, its name or its class", 1_000)) with
    {
        Handler = ShowFields,
    };

    /// <summary>For the palette <c>message</c>.</summary>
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

    private static bool IsNamed(ActorPlace place, string name) => place.Type == name
        || Uri.UnescapeDataString(place.Path).EndsWith($"/{name.Trim('/')}", StringComparison.Ordinal);

    private async Task ShowFields(CommandContext c, CancellationToken cancellationToken)
    {
        var record = await read(cancellationToken).ConfigureAwait(false);
        var name = c.Text("actor");
        var actors = record.State.Actors.Values
            .Where(actor => actor is { Glimpse: not null, HasStopped: false } && IsNamed(actor.Place, name))
            .OrderBy(actor => actor.Place.Node, StringComparer.Ordinal).ThenBy(actor => actor.Place.Id).ToList();
        if (actors.Count == 0)
        {
            throw new CommandFailed(
                $"No actor {SafeText.Shorten(name, 100)} of the program's lives at this time. actor hierarchy lists those that do.");
        }

        var rows = from actor in actors.Take(MaxActors)
                   from field in actor.Glimpse!.Fields.WholeFields.DefaultIfEmpty((Name: "", Text: "It has no fields."))
                   select new Cell[] { actor.Place.Node, Cell.Strong(actor.Place.Title()), field.Name, field.Text };
        c.Table(["node", "actor", "field", "value"], rows);
        if (actors.Count > MaxActors)
        {
            c.Line($"These are {MaxActors} of {actors.Count:N0} actors. Name one to see it.", Tone.Dim);
        }
    }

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
