using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Picks the lines of a program's set-up that a story gives reason to doubt.</summary>
/// <param name="acts">Those of the story.</param>
/// <param name="failure">What has broken.</param>
internal sealed class SetUpSelection(ActSelection acts, RunFinding failure)
{
    /// <summary>The numbers in the verdict, such as that of a missing order.</summary>
    public required string[] NamedNumbers { get; init; }

    /// <summary>Whether any node has downed another.</summary>
    public required bool HasDowning { get; init; }

    /// <summary>All nodes run the same lines, so each is told once.</summary>
    public IEnumerable<StoryRow> Rows() =>
        from act in acts.All.Where(one => one.Detail is ActDetail.SetUp setUp && IsDoubted(setUp.Topic)).DistinctBy(one => one.Text)
        let text = $"  {ActWords.SubjectOf(act)} on {act.Node} {Secrets.Shorten(act.Text, 200)}{StoryRow.TextOf(act.Sources)}"
        select new StoryRow(acts.TimeOf(act), text) { Sources = act.Sources };

    private bool IsDoubted(SetUpTopic topic)
    {
        var isSplit = failure.Name is SingleInstanceJudge.Name or AppJudges.WholeCluster;
        return topic switch
        {
            SetUpTopic.Seeds => isSplit && !HasDowning,
            SetUpTopic.Downing => isSplit && HasDowning,
            SetUpTopic.Journal => acts.Told.Any(MissesStoredEvent),
            _ => failure.Evidence is null && acts.Told.Any(PersistsNamedEvent),
        };
    }

    private bool MissesStoredEvent(Act act) => act.Detail is ActDetail.Recovered recovery && acts.Told.Any(earlier =>
        earlier.Actor == act.Actor && earlier.At < act.At
        && earlier.Detail is ActDetail.Stored stored && stored.EventNumber > (recovery.Snapshot ?? 0) + recovery.Replayed);

    private bool PersistsNamedEvent(Act act) => act.Kind == ActKind.Persist && act.Text.Split(' ', ',').Intersect(NamedNumbers).Any();
}
