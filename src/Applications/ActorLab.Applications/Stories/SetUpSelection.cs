using ActorLab.Agent;
using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Picks the lines of a program's set-up that a story gives reason to doubt.</summary>
/// <param name="trace">What the story tells.</param>
/// <param name="failure">What has broken.</param>
internal sealed class SetUpSelection(TraceSelection trace, RunFinding failure)
{
    /// <summary>The numbers that the failure is about, such as that of a missing order.</summary>
    public required string[] NamedNumbers { get; init; }

    /// <summary>Whether any node has downed another.</summary>
    public required bool HasDowning { get; init; }

    /// <summary>All nodes run the same lines, so each is told once.</summary>
    public IEnumerable<StoryRow> Rows() =>
        from item in trace.All.Where(one => one.Act?.Topic is { } topic && IsDoubted(topic)).DistinctBy(one => one.Act!.Text)
        let text = $"  {TraceRows.SubjectOf(item)} on {item.Node} {Secrets.Shorten(item.Act!.Text, 200)}{StoryRow.TextOf(item.Sources)}"
        select new StoryRow(item.At, text) { Sources = item.Sources };

    private bool IsDoubted(SetUpTopic topic)
    {
        var isSplit = failure.Name is SingleInstanceJudge.Name or AppJudges.WholeCluster;
        return topic switch
        {
            SetUpTopic.Seeds => isSplit && !HasDowning,
            SetUpTopic.Downing => isSplit && HasDowning,
            SetUpTopic.Journal => trace.Told.Any(MissesStoredEvent),
            _ => failure.Evidence is null && trace.Told.Any(PersistsNamedEvent),
        };
    }

    private bool MissesStoredEvent(TraceItem item) => item.Taken?.Journal is { Outcome: JournalOutcome.Recovered } recovery
        && trace.Told.Any(earlier => earlier.Actor == item.Actor && earlier.At < item.At
            && earlier.Taken?.Journal is { Outcome: JournalOutcome.Stored } stored
            && stored.Number > recovery.Snapshot + recovery.Replayed);

    private bool PersistsNamedEvent(TraceItem item) =>
        item.Sent is { } hop && hop.Is(HopTraits.Write) && hop.Message.Text.Split(' ', ',').Intersect(NamedNumbers).Any();
}
