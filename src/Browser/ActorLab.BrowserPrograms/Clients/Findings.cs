using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

internal static class Findings
{
    /// <summary>A finding as the page lists it. Its name is its claim.</summary>
    /// <param name="finding">Any time that it has is on the run's clock.</param>
    /// <param name="judgedAt">When it was made.</param>
    public static LiveVerdict ToVerdict(this RunFinding finding, long judgedAt) =>
        new(finding.Name, "", finding.Verdict, finding.At ?? judgedAt, finding.Sentence);
}
