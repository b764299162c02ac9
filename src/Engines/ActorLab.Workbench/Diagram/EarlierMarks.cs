using System.Text.RegularExpressions;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Moments to remember in traces of the first release, whose nodes did not mark them: they are found by the words that its roles used.
/// </summary>
internal static partial class EarlierMarks
{
    public static Highlight? Of(TraceEvent one) => one.Kind != TraceKind.Note ? null
        : Leads().IsMatch(one.Text) ? Highlight.Election(one.Text)
        : Decides().IsMatch(one.Text) ? Highlight.Decision(one.Text)
        : Records().IsMatch(one.Text) ? Highlight.Cut(one.Text)
        : null;

    [GeneratedRegex(@"^leads term \d+$")]
    private static partial Regex Leads();

    [GeneratedRegex(@"^records [^ ]+#\d+$")]
    private static partial Regex Records();

    [GeneratedRegex(@"^(decides |obeys: |has [^ ]+#\d+: )|is chosen$")]
    private static partial Regex Decides();
}
