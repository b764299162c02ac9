using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The named moments of a lab's last minutes. Nodes report highlights only while a page is open. Not thread-safe.</summary>
internal sealed class LiveEvents
{
    /// <summary>Under load, every node decides something in every frame.</summary>
    private const int MaxDecisions = 10;

    private readonly Dictionary<(string Scenario, HighlightKind Kind), Queue<EventFrame>> _highlights = [];

    public void Add(long at, string scenario, string node, Highlight highlight)
    {
        if (!_highlights.TryGetValue((scenario, highlight.Kind), out var kept))
        {
            _highlights[(scenario, highlight.Kind)] = kept = [];
        }

        kept.Enqueue(EventFrame.Of(at, node, highlight) with { Scenario = scenario });
        if (kept.Count > (highlight.Kind == HighlightKind.Decision ? MaxDecisions : EventFrame.MaxEvents))
        {
            kept.Dequeue();
        }
    }

    /// <summary>The newest first. If there are too many, decisions give way first, and faults last.</summary>
    public IEnumerable<EventFrame> Since(long oldest, IEnumerable<DatedFault> faults) => faults
        .Select(fault => EventFrame.OfFault(fault.At, NameOf(fault.Action)))
        .Concat(_highlights.Values.SelectMany(kept => kept))
        .Where(moment => moment.At >= oldest)
        .OrderBy(moment => moment.Kind switch { "fault" => 0, "election" => 1, "cut" => 2, _ => 3 })
        .ThenByDescending(moment => moment.At)
        .Take(EventFrame.MaxEvents)
        .OrderByDescending(moment => moment.At);

    private static string NameOf(FaultAction action) => action switch
    {
        FaultAction.Crash or FaultAction.Stop => $"{((IOfNode)action).Node} goes down",
        FaultAction.Restart restart => $"{restart.Node} restarts",
        FaultAction.Pause pause => $"{pause.Node} is paused",
        FaultAction.Resume resume => $"{resume.Node} resumes",
        FaultAction.Cut => "partition",
        FaultAction.Flap => "flapping",
        FaultAction.Heal => "healed",
        _ => FaultWords.Of(action),
    };
}
