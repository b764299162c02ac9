using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The property that a puzzle adds. Without it, an actor that never replies would pass, because it acknowledges nothing.</summary>
public sealed class AnswerCheck(int fromSecond)
{
    public const string Name = RunFinding.AnswersName;

    private readonly string _claim = $"Every request that begins after {fromSecond} s is answered.";
    private RunFinding? _broken;
    private long _answered;

    public void Ended(Inspection.PendingRequest pending, long now, Outcome outcome)
    {
        if (pending.Began < fromSecond * 1_000_000L)
        {
            return;
        }

        if (outcome == Outcome.Ok)
        {
            _answered++;
        }
        else
        {
            var sentence = $"The request “{pending.Request.Text}” at {ClusterMoment.NameOf(pending.Began)} got no answer.";
            _broken ??= Finding(VerdictKind.Violated, sentence, now);
        }
    }

    /// <summary>It takes the place of the check of lasting outages, because it demands more.</summary>
    public RunFinding[] AddTo(IEnumerable<RunFinding> others, long now) =>
        [.. others.Where(verdict => verdict.Name != Inspection.LastingOutages.Name), Verdict(now)];

    private RunFinding Verdict(long now) => _broken ?? (_answered == 0
        ? Finding(VerdictKind.NotJudged, "No such request has ended yet.")
        : Finding(VerdictKind.Holds, $"{Counted.Of(_answered, "request")} answered.", now));

    private RunFinding Finding(VerdictKind verdict, string sentence, long? at = null) =>
        new(Name, Basis.Clients, verdict, sentence) { Claim = _claim, At = at };
}
