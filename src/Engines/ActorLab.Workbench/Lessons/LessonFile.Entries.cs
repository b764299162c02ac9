using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

// The lines of a lesson as keys and values, and refusals that name a line.
public sealed partial class LessonFile
{
    /// <summary>An indented line continues the one before.</summary>
    private List<Entry> Entries(string text)
    {
        var entries = new List<Entry>();
        foreach (var (index, line) in text.TrimStart('\uFEFF').ReplaceLineEndings("\n").Split('\n').Index())
        {
            if (string.IsNullOrWhiteSpace(line) || line.StartsWith('#'))
            {
                continue;
            }

            var here = new Entry("", line.Trim(), index + 1);
            if (char.IsWhiteSpace(line[0]) && entries.Count > 0)
            {
                // Files that are older than these keys may continue a text with such a word.
                var word = KeyAndValue().Match(here.Value).Groups[1].Value;
                var isText = word is "but" or "look" or "try" or "stage" or "level" or "code" or "hide" or "call"
                    || GoalKeys.Contains(word) || !Known(word);
                Require(isText, here, "A key starts its line: remove the blanks.");
                entries[^1] = entries[^1] with { Value = $"{entries[^1].Value} {here.Value}".TrimStart() };
                continue;
            }

            var match = KeyAndValue().Match(here.Value);
            var key = match.Groups[1].Value;
            Require(match.Success, here, $"\"{SafeText.Shorten(here.Value, 40)}\" is not key: value. Indent it to continue a line.");
            if (!Known(key))
            {
                throw Refusal(here, Suggest.Unknown("key", key, [.. HeadKeys, .. StepKeys, .. GoalKeys]));
            }

            entries.Add(here with { Key = key, Value = match.Groups[2].Value.Trim() });
        }

        foreach (var entry in entries)
        {
            var fits = entry.Value.Length is > 0 and <= MaxValueLength;
            Require(fits, entry, $"{entry.Key}: needs a text of 1 to {MaxValueLength} characters.");
        }

        return entries;

        static bool Known(string key) => HeadKeys.Contains(key) || StepKeys.Contains(key) || GoalKeys.Contains(key);
    }

    private Entry? Single(List<Entry> entries, string key) => entries.Where(entry => entry.Key == key).ToList() switch
    {
        [] => null,
        [var only] => only,
        [var first, var second, ..] => throw Refusal(second, $"{key}: was already given in line {first.Line}."),
    };

    private void Require(bool condition, Entry entry, string sentence)
    {
        if (!condition)
        {
            throw Refusal(entry, sentence);
        }
    }

    private BadInput Refusal(Entry entry, string sentence) => new($"{_source}, line {entry.Line}: {sentence}");

    [GeneratedRegex("^([A-Za-z]{1,20}):(.*)$")]
    private static partial Regex KeyAndValue();

    private sealed record Entry(string Key, string Value, int Line);
}
