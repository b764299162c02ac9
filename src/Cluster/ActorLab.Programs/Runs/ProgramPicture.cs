using System.Text.RegularExpressions;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>Entries of the journal as a space-time diagram.</summary>
public static partial class ProgramPicture
{
    private const int RecentEntries = 1_200;

    /// <summary>
    /// Nobody knows why a program writes a line. It is drawn with the receipt before it, unless that is longer ago than this.
    /// </summary>
    private const long TurnMicros = 10_000;

    /// <summary>The last messages and lines of logs, with the faults that <paramref name="faultsFrom"/> gives for their time.</summary>
    public static Picture Recent(Journal journal, string title, Func<long, IEnumerable<(long At, FaultAction Action)>> faultsFrom) =>
        journal.Read().TakeLast(RecentEntries).ToList() is [var first, ..] entries
            ? Of(title, entries, faultsFrom(first.At))
            : Of(title, [], []);

    /// <param name="title">A phrase.</param>
    /// <param name="entries">Oldest first. What happened to a message whose sending is not among them is left out.</param>
    /// <param name="faults">Oldest first, on the journal's clock.</param>
    /// <param name="began">The time 0 of the picture; null for its first entry.</param>
    public static Picture Of(
        string title, IReadOnlyList<JournalEntry> entries, IEnumerable<(long At, FaultAction Action)> faults, long? began = null)
    {
        var (events, pending) = (new PictureBuilder(), new Queue<(long At, FaultAction Action)>(faults));
        var (sends, turns, homes) =
            (new Dictionary<long, (int Place, string Text)>(), new Dictionary<Party, (int Place, long At)>(), HomesOf(entries));
        began ??= entries.Count > 0 ? entries[0].At : 0;
        foreach (var entry in entries)
        {
            while (pending.TryPeek(out var fault) && fault.At <= entry.At)
            {
                Add(events, Math.Max(0, fault.At - began.Value), pending.Dequeue().Action);
            }

            var (at, from, number) = (Math.Max(0, entry.At - began.Value), LaneOf(entry.From), entry.Message + 1);
            var turn = turns.TryGetValue(entry.From, out var last) && entry.At - last.At <= TurnMicros ? last.Place : -1;
            if (entry.Kind == TraceKind.Note)
            {
                events.Add(at, TraceKind.Note, from, SafeText.Escape(entry.Text), cause: turn);
            }
            else if (entry.Kind == TraceKind.Send && TextOf(entry) is var text)
            {
                turn = entry.From.Kind == PartyKind.Client ? events.Add(at, TraceKind.Operation, from, text) : turn;
                sends[entry.Message] = (events.Add(at, TraceKind.Send, from, text, LaneOf(entry.To!), number, turn), text);
            }
            else if (sends.TryGetValue(entry.Message, out var sent) && entry.Kind == TraceKind.Deliver)
            {
                turns[entry.To!] = (events.Add(at, TraceKind.Deliver, LaneOf(entry.To!), sent.Text, from, number, sent.Place), entry.At);
            }
            else if (sent.Text is not null)
            {
                events.Add(at, entry.Kind, from, entry.Text, LaneOf(entry.To!), number, sent.Place);
            }
        }

        return new Picture { Title = title, Source = PictureSource.Cluster, Events = events.Events() };

        Address LaneOf(Party party) => party.Kind switch
        {
            PartyKind.Client => new Address(new NodeId(homes.GetValueOrDefault(party, "clients")), party.Name),
            PartyKind.Service => new Address(new NodeId("services"), party.Name),
            _ => new Address(new NodeId(party.Name), "node"),
        };
    }

    /// <summary>A sending, as its type and the rest of its body.</summary>
    public static string TextOf(JournalEntry sending) =>
        SafeText.Escape(sending.Text) is var text && text.StartsWith(' ')
            ? $"message{text}"
            : EmptyBody().Replace(TypeField().Replace(text, "", 1), "");

    /// <summary>A client is drawn beside the node that it talks to.</summary>
    private static Dictionary<Party, string> HomesOf(IEnumerable<JournalEntry> entries) => entries
        .Where(entry => entry.From.Kind == PartyKind.Client || entry.To?.Kind == PartyKind.Client)
        .OrderByDescending(entry => entry.From.Kind == PartyKind.Client)
        .Select(
        entry => entry.From.Kind == PartyKind.Client ? (Client: entry.From, Home: entry.To!) : (Client: entry.To!, Home: entry.From))
        .Where(pair => pair.Home.Kind == PartyKind.Node).DistinctBy(pair => pair.Client)
        .ToDictionary(pair => pair.Client, pair => pair.Home.Name);

    private static void Add(PictureBuilder events, long at, FaultAction fault)
    {
        var (kind, node) = fault switch
        {
            FaultAction.Crash crash => (TraceKind.Crash, crash.Node),
            FaultAction.Restart restart => (TraceKind.Restart, restart.Node),
            FaultAction.Pause pause => (TraceKind.Pause, pause.Node),
            FaultAction.Resume resume => (TraceKind.Resume, resume.Node),
            _ => (TraceKind.Fault, new NodeId("")),
        };
        var place = events.Add(at, kind, new Address(node, ""), kind == TraceKind.Fault ? FaultWords.Of(fault) : "");
        events.Inject(place, fault);
    }

    [GeneratedRegex("""(?<=\{)\s*"type"\s*:\s*"[^"]*"\s*,?\s*|,\s*"type"\s*:\s*"[^"]*"(?=[^{}]*\}$)""")]
    private static partial Regex TypeField();

    [GeneratedRegex(@"(?<=^[^{]*) \{\}$")]
    private static partial Regex EmptyBody();
}
