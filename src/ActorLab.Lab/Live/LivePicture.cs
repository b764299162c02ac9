using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Core.Figures;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>An answer that a judge of the clients' history found impossible.</summary>
/// <param name="Operation">With its times in microseconds since the Unix epoch.</param>
/// <param name="Sentence">Why.</param>
internal sealed record ImpossibleAnswer(HistoryOperation Operation, string Sentence)
{
    /// <summary>The client's turn that gave this reply while the operation was open; if replies were reworded, its last that gave any.</summary>
    public FollowedTurn? TurnAmong(IReadOnlyList<FollowedTurn> turns)
    {
        var answers = (from turn in turns
                       where turn.Happening.Where == Operation.Client && turn.At >= Operation.InvokedAt && turn.At <= Operation.CompletedAt
                       from report in turn.Happening.Effects.OfType<Effect.Report>()
                       where report.Event is HistoryEvent.Completed { Outcome: Outcome.Ok }
                       select (Turn: turn, ((HistoryEvent.Completed)report.Event).Reply)).ToList();
        return answers.LastOrDefault(one => Equals(one.Reply, Operation.Reply), answers.LastOrDefault()).Turn;
    }
}

/// <summary>The recent past of a running scenario as a space-time diagram.</summary>
internal sealed class LivePicture
{
    private const int MaxText = 400;
    private const int MinTurns = 400;

    /// <summary>Comparing large states is slow: the picture reaches back as far as this time allows.</summary>
    private static readonly TimeSpan Budget = TimeSpan.FromSeconds(3);

    private readonly PictureBuilder _events = new();
    private readonly Dictionary<(Address Sender, long Number), int> _sends = [];
    private readonly HashSet<Address> _lanes = [];
    private readonly HashSet<(Address Sender, long Number)> _received;
    private readonly Scenario _scenario;
    private readonly long _began;
    private Set<Link> _cuts = [];

    private LivePicture(Scenario scenario, IReadOnlyList<FollowedTurn> turns)
    {
        (_scenario, _began) = (scenario, turns[0].At);
        _received = [.. turns.Select(turn => (turn.Entry.Sender ?? Address.Outside, turn.Entry.Envelope))];
    }

    /// <param name="watch">The run.</param>
    /// <param name="turns">The turns to draw; at least one.</param>
    /// <param name="broken">The property whose breach is marked; null for none.</param>
    /// <param name="struck">All faults of the lab so far.</param>
    public static Picture Of(RunWatch watch, IReadOnlyList<FollowedTurn> turns, RunFinding? broken, IReadOnlyList<DatedFault> struck)
    {
        var shown = WithChanges(turns);
        var picture = new LivePicture(watch.Scenario, [.. shown.Select(one => one.Turn)]);
        var faults = new Queue<DatedFault>(FaultRecord.InForceFrom(struck, picture._began));
        var reel = new TurnReel(watch.Scenario.Illustration, StatesBefore(watch, shown.Select(one => one.Turn.Happening)));
        var last = -1;
        foreach (var (turn, changes) in shown)
        {
            picture.AddFaults(faults, turn.At);
            var place = picture.Add(turn, changes);
            if (turn.IsKept)
            {
                reel.Add(place, turn.WithClock);
            }

            last = turn.At <= broken?.At ? place : last;
        }

        picture.AddFaults(faults, broken?.At ?? long.MaxValue);
        return new Picture
        {
            Title = $"{watch.Plan.Name} from {TimeOf(picture._began)} to {TimeOf(turns[^1].At)}",
            Source = PictureSource.Cluster,
            Events = picture._events.Events(),
            Reel = reel,
            Violation = broken is null ? null : new PictureViolation(broken.Name, broken.Claim, broken.Sentence, last),
        };
    }

    public static string TimeOf(long micros) => $"{DateTime.UnixEpoch.AddMicroseconds(micros).ToLocalTime():HH:mm:ss}";

    /// <summary>A role without a turn among these has its latest state.</summary>
    private static Map<Address, object> StatesBefore(RunWatch watch, IEnumerable<Happening> turns) => watch.Recent.States()
        .SetAll(turns.DistinctBy(turn => turn.Where).Select(turn => KeyValuePair.Create(turn.Where, turn.Before ?? turn.After)));

    /// <summary>The budget starts after the newest turns, whose time goes into compiling the comparisons.</summary>
    private static Stack<(FollowedTurn Turn, Seq<Difference> Changes)> WithChanges(IReadOnlyList<FollowedTurn> turns)
    {
        var (shown, spent) = (new Stack<(FollowedTurn, Seq<Difference>)>(), new Stopwatch());
        for (var i = turns.Count - 1; i >= 0 && spent.Elapsed < Budget; i--)
        {
            shown.Push((turns[i], Changes(turns[i].Happening.Before, turns[i].Happening.After)));
            if (shown.Count == MinTurns)
            {
                spent.Start();
            }
        }

        return shown;
    }

    private static Seq<Difference> Changes(object? before, object after) =>
        ReferenceEquals(before, after) ? [] : [.. Canonical.ChangesWithoutBefore(before, after).Select(change => change with { After = SafeText.Shorten(change.After, MaxText) })];

    private int Add(FollowedTurn turn, Seq<Difference> changes)
    {
        var (at, happening, number) = (Math.Max(0, turn.At - _began), turn.Happening, turn.Entry.FirstSent);
        var cause = _sends.GetValueOrDefault((turn.Entry.Sender ?? Address.Outside, turn.Entry.Envelope), -1);
        var place = _events.AddTurn(at, happening.Where, happening.Input, after: null, turn.Entry.Envelope, cause);
        var highlight = turn.IsKept ? _scenario.HighlightOf(happening) : null;
        _events.Tell(place, _lanes.Add(happening.Where) ? Changes(null, happening.After) : changes, highlight);
        _events.AddEffects(at, happening.Where, happening.Effects, place, send =>
        {
            var sending = _sends[(happening.Where, number)] = _events.AddSend(at, happening.Where, send, number, place);
            if (_cuts.Contains(new Link(happening.Where.Node, send.To.Node)) && !_received.Contains((happening.Where, number)))
            {
                _events.Add(at, TraceKind.Drop, happening.Where, "the link is cut", send.To, number, sending);
            }

            number++;
        });
        return place;
    }

    private void AddFaults(Queue<DatedFault> faults, long upTo)
    {
        while (faults.TryPeek(out var fault) && fault.At <= upTo)
        {
            var at = Math.Max(0, faults.Dequeue().At - _began);
            var (kind, node) = fault.Action switch
            {
                FaultAction.Crash crash => (TraceKind.Crash, crash.Node),
                FaultAction.Restart restart => (TraceKind.Restart, restart.Node),
                FaultAction.Pause pause => (TraceKind.Pause, pause.Node),
                FaultAction.Resume resume => (TraceKind.Resume, resume.Node),
                _ => (TraceKind.Fault, new NodeId("")),
            };
            var text = kind == TraceKind.Fault ? FaultWords.Of(fault.Action) : "";
            var place = _events.Add(at, kind, new Address(node, ""), text);
            _cuts = _events.Inject(place, fault.Action).Cuts ?? _cuts;
        }
    }
}
