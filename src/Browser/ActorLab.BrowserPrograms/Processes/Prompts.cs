using System.Text.RegularExpressions;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Follows what one process asks for at its console, so that a typed password can be masked.</summary>
/// <param name="typed">Gets each line that the process reads, with whether it had asked for a secret.</param>
internal sealed partial class Prompts(Dictionary<string, bool> typed)
{
    private bool _asksForSecret;
    private int _seen;

    /// <summary>The process begins to read. Its prompt is the last line with words that it has printed since it last read.</summary>
    public void Ask(List<PrintedLine> printed, string node)
    {
        var since = printed.Skip(_seen).Where(line => line.Node == node && line.Kind != PrintedAs.Typed && line.Text.Any(char.IsLetter))
            .ToList();
        var prompt = since.FindLast(line => line.Kind == PrintedAs.Console) ?? since.LastOrDefault();
        _seen = printed.Count;
        _asksForSecret = prompt is not null && (SecretNames.IsAskedBy(prompt.Text) || (_asksForSecret && Again().IsMatch(prompt.Text)));
    }

    /// <param name="line">What it gets; null if nothing has been typed for it yet.</param>
    public void Answer(string? line)
    {
        if (line is not null)
        {
            typed[line] = _asksForSecret || typed.GetValueOrDefault(line);
        }
    }

    [GeneratedRegex("again|wrong|invalid|incorrect|denied|retry|repeat|confirm|re-?(type|enter)", RegexOptions.IgnoreCase)]
    private static partial Regex Again();
}
