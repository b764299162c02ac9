using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Tells a recorded run in a few lines, and as a space-time diagram. Times count from the start of the storm.</summary>
/// <param name="recording">What happened.</param>
/// <param name="began">When the storm began, on the recording's clock.</param>
internal sealed class RecordedStory(RunRecording recording, long began)
{
    private const int MaxLines = 30, MaxToldOperations = 8, MaxEvents = 600, MaxLetters = 120;

    /// <summary>A picture goes on this long after the failure, so that it shows how an overlap ends.</summary>
    private const long AfterMicros = 2_000_000;

    /// <summary>The story of a cluster whose faults ended at this time.</summary>
    public Seq<string> Story(RunResult result, TimeSpan time)
    {
        var asked = result.History.Operations.Where(one => one.InvokedAt <= time.TotalMicroseconds).ToList();
        var subject = result.Failure?.Name is SingleInstanceJudge.Name or AkkaGaps.Name ? result.Failure.Sentence : "";
        bool IsServed(RunEvent one) => one.IsOfService && asked.Count <= MaxToldOperations
            && (one.Where == SqlStory.Lane || one.At - began <= time.TotalMicroseconds);
        var lines = recording.Events
            .Where(one => one.IsTold || (one.At >= began && (IsAbout(one, subject) || IsServed(one))))
            .Select(one => (At: one.At - began, Text: $"{one.What}"))
            .Concat(asked.Count > MaxToldOperations ? [] : asked.Select(one => (At: one.InvokedAt, Text: TextOf(one))))
            .Where(line => line.At <= (result.Failure?.At + (subject.Length > 0 ? AfterMicros : 0) ?? long.MaxValue))
            .OrderBy(line => line.At).Select(line => $"{line.At / 1e6,7:0.00} s  {line.Text}").ToList();
        return
        [
            .. lines.Count > MaxLines ? [$"           ({lines.Count - MaxLines} earlier lines are left out)"] : Seq<string>.Empty,
            .. lines.TakeLast(MaxLines),
            .. result.Failure is { } failure ? [$"  verdict  {failure.Sentence}"] : Seq<string>.Empty,
        ];
    }

    /// <summary>For local actors, whose story is the order of their messages.</summary>
    public IEnumerable<string> Messages() => recording.Events.Where(one => one.Kind == TraceKind.Send).TakeLast(MaxLines)
        .Select(one => $"{(one.At - began) / 1e6,7:0.00} s  {one.Where} sends {TextOf(one.What)} to {one.Peer}");

    /// <param name="title">For the picture.</param>
    /// <param name="until">The last moment to show; null for the end.</param>
    /// <param name="messagesUntil">Later messages are left out, such as those of the last reads.</param>
    /// <param name="laneOf">Where a node or an actor is drawn.</param>
    /// <param name="operations">Are drawn beside their nodes.</param>
    public Picture PictureOf(
        string title, long? until, long messagesUntil, Func<string, Address> laneOf, IEnumerable<HistoryOperation> operations)
    {
        var ofClients = operations.Where(one => one.InvokedAt <= messagesUntil).SelectMany(one => new RunEvent[]
        {
            new(began + one.InvokedAt, one.Client.Node.Name, TraceKind.Operation, CallOf(one)),
            new(began + (one.CompletedAt ?? one.InvokedAt), one.Client.Node.Name, TraceKind.Note, $"{CallOf(one)}: {EndOf(one)}"),
        });
        var all = recording.Events.Where(one => one.At >= began)
            .Where(one => one.IsTold || one.Where == SqlStory.Lane || one.Peer == SqlStory.Lane || one.At - began <= messagesUntil)
            .Concat(ofClients)
            .Where(one => !(one.At - began > until + AfterMicros)).OrderBy(one => one.At).ToList();
        var events = new List<PictureEvent>();
        var sends = new Dictionary<object, long>(ReferenceEqualityComparer.Instance);
        foreach (var one in all.TakeLast(MaxEvents))
        {
            var index = events.Count;
            var sent = one.Identity is null ? -1 : sends.GetValueOrDefault(one.Identity, -1);
            if (one.Kind == TraceKind.Send)
            {
                sends[one.Identity!] = index;
            }

            var where = one.Kind is TraceKind.Crash or TraceKind.Stop or TraceKind.Restart or TraceKind.Fault
                ? new Address(one.Where.Length > 0 ? new NodeId(one.Where) : default, "")
                : laneOf(one.Where);
            events.Add(new PictureEvent(new TraceEvent(
                index, one.At - began, one.Kind, where,
                one.Peer is null ? null : laneOf(one.Peer), one.Kind == TraceKind.Send ? index + 1 : sent + 1, sent, TextOf(one.What), 0))
            {
                Cuts = one.Cuts,
            });
        }

        return new Picture
        {
            Title = title,
            Source = PictureSource.Simulator,
            Events = [.. events],
            Remarks = all.Count > MaxEvents ? [$"The last {MaxEvents} of {all.Count:N0} events."] : [],
        };
    }

    /// <summary>Whether it is the start or the end of the actor that a finding names.</summary>
    private static bool IsAbout(RunEvent one, string finding) =>
        one.Actor is { } actor && finding.Contains($"The {actor} was", StringComparison.Ordinal);

    private static string TextOf(HistoryOperation operation) =>
        $"a client of {operation.Client.Node} asks {CallOf(operation)}: {EndOf(operation)}";

    private static string CallOf(HistoryOperation operation) => operation.Command switch
    {
        PlainCall call => $"{call.F} {call.Key} {call.Value}".Replace("  ", " ").TrimEnd(),
        ObjectCommand.Write write => $"write {write.Key} {write.Value}",
        var read => $"read {((ObjectCommand)read).Key}",
    };

    private static string EndOf(HistoryOperation operation) => operation switch
    {
        { Outcome: Outcome.Ok, Reply: null } => "acknowledged",
        { Outcome: Outcome.Ok, Reply: ObjectReply.Value value } => $"answered {Canonical.Text(value)}",
        { Outcome: Outcome.Ok } =>
            $"answered {TextOf((operation.Reply as System.Text.Json.Nodes.JsonNode)?.ToJsonString() ?? operation.Reply)}",
        { Outcome: Outcome.Failed } => "refused",
        _ => "no answer",
    };

    /// <summary>A user's <c>ToString</c> may throw.</summary>
    private static string TextOf(object message)
    {
        try
        {
            var text = $"{message}";
            return SafeText.Shorten(text == message.GetType().FullName ? message.GetType().Name : text, MaxLetters);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return message.GetType().Name;
        }
    }
}
