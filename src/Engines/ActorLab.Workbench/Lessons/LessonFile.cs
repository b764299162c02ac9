using System.Globalization;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Reads the text of a lesson: lines of <c>key: value</c>, first those of the whole lesson and then its steps.</summary>
public sealed partial class LessonFile
{
    public const int MaxBytes = 64 * 1024;
    private const int MaxSteps = 120;
    private const int MaxCommands = 24;
    private const int MaxChoices = 6;
    private const int MaxValueLength = 2000;
    private const StringSplitOptions Trimmed = StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries;

    private static readonly TimeSpan MaxWithin = TimeSpan.FromMinutes(10);
    private static readonly string[] HeadKeys = ["title", "intro", "number", "nodes", "run", "stage", "call"];
    private static readonly string[] StepKeys =
    [
        "level", "step", "say", "look", "code", "try", "predict", "right", "wrong", "but", "do", "until", "see", "not", "show", "within",
        "why", "hide",
    ];

    private readonly string _source;
    private readonly HashSet<string> _names = [];
    private bool _hasLevels;

    private LessonFile(string source) => _source = SafeText.Shorten(source, 200);

    /// <param name="name">What the lesson will be called.</param>
    /// <param name="text">The whole file.</param>
    /// <param name="source">What refusals call the file.</param>
    /// <exception cref="BadInput">The sentence names the line.</exception>
    public static LessonPlan Parse(string name, string text, string source) => new LessonFile(source).Read(name, text);

    private LessonPlan Read(string name, string text)
    {
        var parts = new List<List<Entry>> { new() };
        foreach (var entry in Entries(text))
        {
            var followsLevel = parts[^1] is [{ Key: "level" }];
            Require(!followsLevel || entry.Key == "step", entry, "A level begins with a step, so write step: after level:.");
            Require(entry.Key != "level" || _hasLevels || parts.Count == 1, entry, "The first step needs a level: too.");
            _hasLevels |= entry.Key == "level";
            if (entry.Key is "step" or "level" && !followsLevel)
            {
                Require(parts.Count <= MaxSteps, entry, $"A lesson has at most {MaxSteps} steps.");
                parts.Add([]);
            }

            Require(parts.Count > 1 || HeadKeys.Contains(entry.Key), entry, $"{entry.Key}: belongs to a step, so write step: before it.");
            Require(parts.Count == 1 || !HeadKeys.Contains(entry.Key), entry, $"{entry.Key}: belongs before the first step.");
            parts[^1].Add(entry);
        }

        var head = parts[0];
        if (Single(head, "title") is not { } title || parts.Count == 1)
        {
            throw new BadInput($"{_source} is not a lesson: it needs a line that begins with title: and one that begins with step:.");
        }

        return new LessonPlan(name, title.Value, Single(head, "intro")?.Value ?? "", [.. parts.Skip(1).Select(StepOf)])
        {
            Number = NumberOf(Single(head, "number"), 999),
            Nodes = NumberOf(Single(head, "nodes"), 9) ?? LessonPlan.UsualNodes,
            Run = Single(head, "run") is { } run ? [.. Words(run)] : [],
            RunLine = Single(head, "run")?.Line ?? 0,
            Stage = Single(head, "stage") is { } stage ? PartsIn(stage) : [],
            Names = [.. head.Where(entry => entry.Key == "call").Select(NameOf)],
        };
    }

    private LessonStep StepOf(List<Entry> entries)
    {
        var step = Single(entries, "step") ?? throw Refusal(entries[0], "A level begins with a step, so write step: after level:.");
        var say = Single(entries, "say");
        var why = Single(entries, "why");
        var goalLine = GoalLineIn(entries);

        // The words of a goal are read once its stage is set, so they may use the names that were found there.
        var commands = CommandsIn(entries.Where(entry => entry.Line < goalLine?.Line));
        var texts = entries.FindAll(entry => entry.Key is "say" or "try" or "predict" or "right" or "wrong" or "goal" or "again");
        texts.AddRange(entries.Where(entry => entry.Key is "hint" or "got" or "allow"));
        texts.ForEach(RequireKnownNames);
        var goal = goalLine is null ? null : GoalOf(goalLine, entries);
        commands.AddRange(CommandsIn(entries.Where(entry => entry.Line > (goalLine?.Line ?? 0))));
        Require(commands.Count > 0, step, "This step has no command: add do: or until:.");
        if (commands.ElementAtOrDefault(MaxCommands) is { } extra)
        {
            throw Refusal(step with { Line = extra.LineNumber }, $"A step has at most {MaxCommands} commands.");
        }

        var prediction = PredictionOf(entries);
        var onlyShows = _hasLevels && say is not null && goal is null && prediction is null;
        RequireKnownNames(why ?? (onlyShows ? step : throw Refusal(step, "This step explains nothing: add why:.")));
        var before = entries.FindAll(entry => entry.Line < commands[goal?.SetUpCount ?? 0].LineNumber);
        return new LessonStep(step.Value, [.. commands], why?.Value ?? "")
        {
            Level = Single(entries, "level")?.Value,
            Say = $"{say?.Value} {Single(entries, "try")?.Value}".Trim(),
            Code = Single(entries, "code")?.Value,
            Hidden = Single(entries, "hide") is { } hide ? PartsIn(hide) : [],
            Prediction = prediction,
            Goal = goal,
            LookBefore = LookIn(before),
            LookAfter = LookIn(entries[before.Count..]),
        };
    }

    private (string Term, string Name) NameOf(Entry entry)
    {
        var parts = entry.Value.Split(" = ", 2, Trimmed);
        Require(parts.Length == 2, entry, "call: needs a term and its plain name, such as n1.1.1 = transfer 1.");
        return (parts[0], parts[1]);
    }

    private List<LessonCommand> CommandsIn(IEnumerable<Entry> entries)
    {
        var commands = new List<LessonCommand>();
        foreach (var entry in entries)
        {
            if (entry.Key is "do" or "until" or "check")
            {
                commands.Add(CommandOf(entry));
            }
            else if (entry.Key is "see" or "not" or "show" or "within")
            {
                Require(commands.Count > 0, entry, $"{entry.Key}: is about a command, so write do: or until: before it.");
                commands[^1] = With(commands[^1], entry);
            }
        }

        return commands;
    }

    private Seq<string> LookIn(List<Entry> entries)
    {
        if (Single(entries, "look") is not { } look)
        {
            return [];
        }

        RequireKnownNames(look);
        return PartsIn(look);
    }

    private static Seq<string> PartsIn(Entry entry) =>
        [.. entry.Value.Split(',', Trimmed)];

    private Prediction? PredictionOf(List<Entry> entries)
    {
        var reasons = ReasonsIn(entries);
        var choices = entries.Where(entry => entry.Key is "right" or "wrong").ToList();
        if (Single(entries, "predict") is not { } question)
        {
            return choices is [var stray, ..] ? throw Refusal(stray, $"{stray.Key}: answers a question, so add predict:.") : null;
        }

        Require(
            choices.Count is >= 2 and <= MaxChoices && choices.Count(choice => choice.Key == "right") == 1, question,
            $"A prediction needs one right: and 1 to {MaxChoices - 1} lines of wrong:.");
        return new Prediction(question.Value, [.. choices.Select(one => one.Value)], choices.FindIndex(one => one.Key == "right"))
        {
            Reasons = reasons.ToMap(pair => choices.IndexOf(pair.Key), pair => pair.Value),
        };
    }

    /// <summary>By wrong answer. A reason is shown after the step, so it may use the names that the step finds.</summary>
    private Dictionary<Entry, string> ReasonsIn(List<Entry> entries)
    {
        var reasons = new Dictionary<Entry, string>();
        foreach (var (answer, reason) in entries.Zip(entries.Skip(1)).Where(pair => pair.Second.Key == "but"))
        {
            Require(answer.Key == "wrong", reason, "but: says why an answer is wrong, so write it once, directly after its wrong:.");
            RequireKnownNames(reason);
            reasons.Add(answer, reason.Value);
        }

        return reasons;
    }

    private LessonCommand CommandOf(Entry entry)
    {
        RequireKnownNames(entry);
        var words = Words(entry);
        if (LabSubcommands.IsLabCommand(entry.Value) && LabSubcommands.WhyNot(words) is { } why)
        {
            throw Refusal(entry, why);
        }

        Require(words[0] != "node" || words.All(word => word.Split('=')[0] != "--app"), entry, "A lesson cannot build or run programs.");
        Require(words[0] != "pbm", entry, "Write the command without pbm.");
        Require(words[0] != LessonSession.PaletteName, entry, "A lesson cannot run the commands of lessons.");
        var command = new LessonCommand(entry.Value, entry.Line) { Repeats = entry.Key == "until" };
        return entry.Key == "check" ? command with { Repeats = !command.IsForModel && !command.IsForLab } : command;
    }

    private LessonCommand With(LessonCommand command, Entry entry)
    {
        if (entry.Key == "within")
        {
            return command with { Within = DurationOf(entry) };
        }

        Require(entry.Value.Any(one => one is not ('*' or ' ')), entry, "This pattern matches every line, so it checks nothing.");
        if (entry.Key == "see")
        {
            _names.UnionWith(LinePattern.NamesIn(entry.Value));
            return command with { See = command.See.Add(entry.Value) };
        }

        RequireKnownNames(entry);
        return entry.Key == "not"
            ? command with { Not = command.Not.Add(entry.Value) }
            : command with { Show = command.Show.Add(entry.Value) };
    }

    private TimeSpan DurationOf(Entry entry) =>
        Durations.TryParse(entry.Value, out var time) && time > TimeSpan.Zero && time <= MaxWithin
            ? time
            : throw Refusal(entry, $"{entry.Key}: needs a time such as 30s, up to {Durations.Format(MaxWithin)}.");

    private void RequireKnownNames(Entry entry)
    {
        if (LinePattern.NamesIn(entry.Value).FirstOrDefault(name => !_names.Contains(name)) is { } unknown)
        {
            throw Refusal(entry, $"{{{unknown}}} has no value yet: a see: line has to find it first.");
        }
    }

    private List<string> Words(Entry entry)
    {
        try
        {
            return CommandLine.Split(entry.Value);
        }
        catch (BadInput e)
        {
            throw Refusal(entry, e.Message);
        }
    }

    private int? NumberOf(Entry? entry, int max) => entry is null ? null
        : int.TryParse(entry.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= 1 && number <= max
            ? number
            : throw Refusal(entry, $"{entry.Key}: needs a whole number from 1 to {max}.");
}
