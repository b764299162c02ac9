using System.Text.Json.Nodes;

namespace ActorLab.Core;

// What a running lab and the browser's engine send to the page. Web/run/frames.js is generated from these records.

/// <summary>
/// All that the page shows at one moment. A frame needs no earlier one, so a slow browser can skip any. Times are microseconds: since the
/// Unix epoch on a lab, and since the start of the run in the browser.
/// </summary>
/// <param name="Now">When it was made.</param>
/// <param name="Nodes">The processes.</param>
/// <param name="Cuts">Directions that carry nothing, such as <c>n1>n2</c>.</param>
/// <param name="Rules">The rules for messages that are in force.</param>
public sealed record Frame(long Now, NodeFrame[] Nodes, string[] Cuts, RuleFrame[] Rules)
{
    public ScenarioFrame[] Scenarios { get; init; } = [];

    /// <summary>The newest first.</summary>
    public Cached<EventFrame>[] Events { get; init; } = [];

    /// <summary>How long the period was that its sampled messages are from.</summary>
    public long Millis { get; init; }

    /// <summary>Whether the cuts come and go.</summary>
    public bool Flaps { get; init; }

    /// <summary>A lab's faults of the last minutes.</summary>
    public FaultBand[] Bands { get; init; } = [];

    /// <summary>The lines and tables of the experiment that a lab belongs to, in the console's format.</summary>
    public JsonObject[] Experiment { get; init; } = [];

    /// <summary>Whether the nodes run a user's application. Then <see cref="Experiment"/> has the lab's warnings.</summary>
    public bool IsApplication { get; init; }

    /// <summary>Whether the nodes run a user's program, from <c>--bin</c>.</summary>
    public bool IsProgram { get; init; }

    /// <summary>The <c>AkkaFrame</c> of a cluster that is inspected. Its type is not in Core, which every page downloads.</summary>
    public object? Akka { get; init; }

    /// <summary>Null on a lab.</summary>
    public PlayFrame? Play { get; init; }

    /// <summary>Only in the first frame of a run in the browser.</summary>
    public AboutFrame? About { get; init; }

    /// <summary>Why the run was not opened quite as it was asked for.</summary>
    public string? Trouble { get; init; }

    /// <summary>To the command that led to this frame.</summary>
    public ReplyFrame? Reply { get; init; }
}

/// <summary>What a node is doing, on any host.</summary>
public enum NodeState
{
    Starting,
    Running,

    /// <summary>It should be running, and does not answer.</summary>
    Silent,
    Paused,
    Down,
}

public static class NodeStates
{
    public static string ToWord(this NodeState state) => FrameJson.NameOf($"{state}");
}

public sealed record NodeFrame(string Name, NodeState Life, int? Pid = null, string? Machine = null);

/// <summary>A link rule. It has a scenario if it acts on only one, and milliseconds if it delays messages.</summary>
public sealed record RuleFrame(string Id, string Text, string? Scenario = null, double? DelayMillis = null)
{
    public static RuleFrame Of(LinkRule rule) => new(rule.Id, $"{rule}", rule.Scenario, (rule as LinkRule.Delay)?.By.TotalMilliseconds);
}

/// <summary>A time during which a fault was in force; it has no end while it still is.</summary>
public sealed record FaultBand(long From, long? To, string Text)
{
    /// <summary>How far back the charts and their bands reach.</summary>
    public const long WindowMicros = 180_000_000;
}

/// <summary>A moment with a name on the time line.</summary>
/// <param name="At">On a lab its time, and in the browser the number of its moment.</param>
/// <param name="Kind"><c>fault</c>, or that of a highlight.</param>
/// <param name="Text">A few words.</param>
/// <param name="Scenario">Whose highlight it is, on a lab.</param>
public sealed record EventFrame(long At, string Kind, string Text, string? Scenario = null)
{
    public const int MaxEvents = 30;

    private const int MaxText = 32;

    public static EventFrame OfFault(long at, string text) => new(at, "fault", SafeText.Shorten(text, MaxText));

    public static EventFrame Of(long at, string node, Highlight highlight) =>
        new(at, FrameJson.NameOf(highlight.Kind.ToString()), SafeText.Shorten($"{node} {highlight.Text}", MaxText));
}
