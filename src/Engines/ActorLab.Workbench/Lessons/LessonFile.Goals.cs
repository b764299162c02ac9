using ActorLab.Core;

namespace ActorLab.Workbench;

// The keys of a step's goal.
public sealed partial class LessonFile
{
    private const int MaxButtons = 8;

    private static readonly string[] GoalKeys =
        ["goal", "again", "hint", "button", "allow", "got", "also", "unless", "pace", "check", "spoils"];

    /// <returns>The line that states the step's goal; null if it has none.</returns>
    private Entry? GoalLineIn(List<Entry> entries)
    {
        var stated = entries.FindAll(entry => entry.Key is "goal" or "again");
        if (stated is [_, var second, ..])
        {
            throw Refusal(second, "A step has at most one goal: or again:.");
        }

        var first = entries.Find(entry => GoalKeys.Contains(entry.Key));
        if (first is not (null or { Key: "goal" or "again" }))
        {
            throw Refusal(first, $"{first.Key}: belongs to a goal, so write goal: before it.");
        }

        return first;
    }

    private LessonGoal GoalOf(Entry goal, List<Entry> entries)
    {
        var commands = entries.FindAll(entry => entry.Key is "do" or "until" or "check");
        var setUp = commands.Count(entry => entry.Line < goal.Line);
        var checks = commands.Count(entry => entry.Key == "check");
        var buttons = entries.FindAll(entry => entry.Key == "button");
        var got = SequencesIn(entries);
        Require(entries.TrueForAll(entry => entry.Key != "predict"), goal, "A step has a goal or a prediction, not both.");
        Require(commands.Count > setUp + checks, goal, "This goal has no solution: add do: after it.");
        Require(checks + got.Count > 0, goal, "Nothing says when this goal is reached: add check: or got:.");
        Require(commands.TakeLast(checks).All(entry => entry.Key == "check"), goal, "Write check: after the solution.");
        Require(buttons.Count <= MaxButtons, goal, $"A goal has at most {MaxButtons} buttons.");
        var plain = new LessonGoal(goal.Value, setUp, checks);
        return plain with
        {
            IsRetry = goal.Key == "again",
            Hint = Single(entries, "hint")?.Value ?? "",
            Buttons = [.. buttons.Select(ButtonOf)],
            Allowed = [.. Single(entries, "allow")?.Value.Split(';', Trimmed) ?? []],
            Spoilers = [.. Single(entries, "spoils")?.Value.Split(';', Trimmed) ?? []],
            Got = got,
            Pace = Single(entries, "pace") is { } pace ? DurationOf(pace) : plain.Pace,
        };
    }

    /// <summary>A <c>got</c> continues the sequence before it, and an <c>also</c> begins another.</summary>
    private Seq<Seq<AwaitedLine>> SequencesIn(List<Entry> entries)
    {
        var sequences = new List<Seq<AwaitedLine>>();
        foreach (var (place, entry) in entries.Index().Where(pair => pair.Item.Key is "got" or "also" or "unless"))
        {
            if (entry.Key == "unless")
            {
                Require(entries[place - 1].Key is "got" or "also", entry, "Write unless: once, directly after its got: or also:.");
                continue;
            }

            if (entry.Key == "also" || sequences.Count == 0)
            {
                sequences.Add([]);
            }

            var unless = entries.ElementAtOrDefault(place + 1) is { Key: "unless" } next ? next.Value : null;
            sequences[^1] = sequences[^1].Add(new AwaitedLine(entry.Value, unless));
        }

        return [.. sequences];
    }

    private GoalButton ButtonOf(Entry entry)
    {
        var parts = entry.Value.Split(" = ", 2, Trimmed);
        Require(parts.Length == 2, entry, "button: needs a label and a command, such as Crash n1 = node kill n1.");
        Require(!LabSubcommands.IsLabCommand(parts[1]), entry, "A button runs a command of the console, not one of lab.");
        return new GoalButton(parts[0], CommandOf(entry with { Value = parts[1] }).Line) { LineNumber = entry.Line };
    }
}
