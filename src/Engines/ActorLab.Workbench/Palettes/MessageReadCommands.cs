using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

public enum WantedSteps
{
    /// <summary>Those of the program's own messages and actors.</summary>
    Own,
    Requests,

    /// <summary>Those at which a message has come to nothing.</summary>
    Troubles,

    /// <summary>Akka's own messages too.</summary>
    Akka,

    /// <summary>The starts, moves, recoveries, changed fields and ends of the program's actors.</summary>
    Lives,
}

/// <summary>Something that has happened to a message.</summary>
/// <param name="Time">In a list, when. In a request that is followed, how long after its start.</param>
/// <param name="Number">That of the message; 0 if there is none.</param>
/// <param name="Sentence">What happened.</param>
/// <param name="IsTrouble">Whether the message came to nothing.</param>
/// <param name="Cause">The number of the message that led to it; 0 if none is shown.</param>
public sealed record MessageRow(string Time, long Number, string Sentence, bool IsTrouble = false, long Cause = 0);

/// <summary>Rows, the oldest first.</summary>
/// <param name="Rows">What was asked for.</param>
/// <param name="Remark">What the host cannot see; null if it has every message.</param>
/// <param name="Ending">How a request that is followed has ended.</param>
public sealed record MessageRows(IReadOnlyList<MessageRow> Rows, string? Remark, Cell? Ending = null)
{
    /// <summary>The stack trace of an exception that the request has led to; null if there is none.</summary>
    public string? Stack { get; init; }
}

/// <summary>A host that has a record of its messages.</summary>
public interface IMessageHost
{
    /// <summary>Whether its messages go between Akka's actors, so that there are Akka's own to ask for.</summary>
    bool IsOfAkka { get; }

    /// <summary>The last rows that have all the words.</summary>
    Task<MessageRows> List(string words, WantedSteps which, int count, CancellationToken cancellationToken);

    /// <summary>All that the request with this message has caused; null if the record has no such message.</summary>
    Task<MessageRows?> Follow(long number, bool withAkka, CancellationToken cancellationToken);

    static bool HasAll(string text, string words) =>
        words.Split(' ', StringSplitOptions.RemoveEmptyEntries).All(word => text.Contains(word, StringComparison.OrdinalIgnoreCase));
}

/// <summary><c>message list</c> and <c>message follow</c>, on every host.</summary>
public sealed class MessageReadCommands(IMessageHost host)
{
    public Command[] All =>
    [
        FaultSyntax.Reading(
            host.IsOfAkka ? "message list Deposit" : "message list n1", "Lists the last messages, each with its number.",
            Parameter.Text("grep", "only those that have all of these words", 200).Optional(),
            Parameter.Choice("show", "what to list", ["own", "requests", "troubles", .. OnlyOfAkka("akka"), .. OnlyOfAkka("lives")])
                .AsSwitch().Or("own"),
            Parameter.Integer("lines", "how many").Between(1, 1_000).AsSwitch().Or(20)) with { Handler = List },
        FaultSyntax.Reading(
            "message follow 12", "Shows all that a request has caused, and its answer or where it has stopped.",
            [
                Parameter.Integer("number", "of any of its messages").Between(1, 1e15),
                .. OnlyOfAkka(Parameter.Flag("akka", "with Akka's own messages")),
            ]) with { Handler = Follow },
    ];

    private static string TextOf(long number) => number == 0 ? "" : $"{number}";

    private static Cell SentenceOf(MessageRow row) => new(row.Sentence, row.IsTrouble ? Tone.Bad : Tone.Plain);

    private T[] OnlyOfAkka<T>(T item) => host.IsOfAkka ? [item] : [];

    private async Task List(CommandContext c, CancellationToken cancellationToken)
    {
        var which = Enum.Parse<WantedSteps>(c.Text("show"), ignoreCase: true);
        var (rows, remark, _) =
            await host.List(c.TextOrNull("grep") ?? "", which, (int)c.Integer("lines"), cancellationToken).ConfigureAwait(false);
        if (rows.Count == 0)
        {
            c.Line($"No message matches. {remark}".TrimEnd(), Tone.Dim);
            return;
        }

        c.Table(["time", "number", "what happened"], rows.Select(Cell[] (row) => [row.Time, TextOf(row.Number), SentenceOf(row)]));
    }

    private async Task Follow(CommandContext c, CancellationToken cancellationToken)
    {
        var number = c.Integer("number");
        var request = await host.Follow(number, host.IsOfAkka && c.Flag("akka"), cancellationToken).ConfigureAwait(false)
            ?? throw new CommandFailed($"The record has no message {number}: message list shows those that it has.");
        c.Table(
            ["after", "number", "cause", "what happened"],
            request.Rows.Select(Cell[] (row) => [row.Time, TextOf(row.Number), TextOf(row.Cause), SentenceOf(row)]));
        if (request.Ending is { } ending)
        {
            c.Say(ending);
        }

        foreach (var frame in request.Stack?.Split('\n') ?? [])
        {
            c.Line(frame.TrimEnd(), Tone.Dim);
        }

        if (request.Remark is { } remark)
        {
            c.Line(remark, Tone.Dim);
        }
    }
}
