using System.Text.RegularExpressions;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>
/// The commands that <c>lab up</c> suggests: the first of the scenario's lesson, if it has one that fits. They can be typed in order, name
/// only nodes that run, and leave the lab serving.
/// </summary>
internal static partial class Suggestions
{
    private const int MaxFromLesson = 5;

    /// <summary>The suggestions for a lab of roles.</summary>
    public static IEnumerable<string> For(UpOptions options, bool hasResolver)
    {
        var nodes = Started(options);
        if (LessonOf(options) is { } lesson && nodes.Count >= 3 && Opening(lesson, nodes) is { Count: > 1 } opening)
        {
            return opening.Select(Aliases.FullName);
        }

        var first = FirstOf(options)?.FirstCommand;
        var fits = !string.IsNullOrEmpty(first) && NodeName().Matches(first).All(name => nodes.Contains(name.Value));
        return [.. fits ? [Aliases.FullName(first!)] : Seq<string>.Empty, Status(options), .. Faults(options, hasResolver)];
    }

    /// <summary>The nodes that run from the start.</summary>
    public static List<string> Started(UpOptions options) =>
        [.. NodeId.Range(options.Shape.Nodes).Select(node => node.Name).Except(options.Without)];

    /// <summary>Faults that any kind of node can take.</summary>
    public static Seq<string> Faults(UpOptions options, bool hasResolver) =>
        Faults(Started(options), hasResolver, mayRestart: options.Shape.Store != "memory");

    /// <summary>The lesson that begins with the lab's first scenario; null if there is none.</summary>
    public static LessonPlan? LessonOf(UpOptions options) => FirstOf(options) is { } first ? AlgorithmIndex.Course.Of(first.Name) : null;

    /// <summary>
    /// A lesson's first console commands, up to one that needs another node or the output of an earlier one. Those that hold time are left
    /// out, because the list may end before the one that lets it run again.
    /// </summary>
    private static List<string> Opening(LessonPlan lesson, List<string> nodes) =>
    [
        .. lesson.Commands.Where(command => !command.IsForLab && !command.IsForModel).Select(command => command.Line)
            .Where(line => !line.StartsWith($"{TimePalette.Name} ", StringComparison.Ordinal))
            .TakeWhile(line => !LinePattern.NamesIn(line).Any() && NodeName().Matches(line).All(name => nodes.Contains(name.Value)))
            .Take(MaxFromLesson),
    ];

    public static string Status(UpOptions options) =>
        FirstOf(options) is { } first ? $"{Aliases.FullName(first.Name)} status" : "scenario list";

    /// <summary>The resolver ends every node that is not in a majority, so it gets one fault at a time, and none among two nodes.</summary>
    private static Seq<string> Faults(List<string> nodes, bool hasResolver, bool mayRestart) => (nodes, hasResolver) switch
    {
        ([var one, var other, _, ..], false) => [$"node kill {one}", $"partition isolate {other}"],
        ([var one, _, _, ..], true) => mayRestart ? [$"node kill {one}", $"node start {one}"] : [$"node kill {one}"],
        ([_, var other], false) => [$"partition isolate {other}", "partition heal"],
        ([.., var last], _) when mayRestart => [$"node restart {last}"],
        _ => ["node list"],
    };

    private static LabScenario? FirstOf(UpOptions options) => options.Run.Select(AlgorithmIndex.FindForm).OfType<LabScenario>()
        .FirstOrDefault();

    [GeneratedRegex(@"\bn[1-9]\b")]
    private static partial Regex NodeName();
}
