using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// All that the page shows at one moment. A frame needs no earlier one, so a slow browser can skip any. Times are microseconds
/// since the Unix epoch.
/// </summary>
/// <param name="Now">When it was made.</param>
/// <param name="Millis">How long the period was that its messages are from.</param>
/// <param name="Nodes">The processes.</param>
/// <param name="Cuts">Directions that carry nothing, such as <c>n1>n2</c>.</param>
/// <param name="Flaps">Whether the cuts come and go.</param>
/// <param name="Rules">The rules for messages that are in force.</param>
/// <param name="Bands">The faults of the last minutes.</param>
/// <param name="Scenarios">What runs.</param>
internal sealed record LiveFrame(
    long Now, long Millis, IReadOnlyList<NodeFrame> Nodes, IReadOnlyList<string> Cuts, bool Flaps, IReadOnlyList<RuleFrame> Rules,
    IReadOnlyList<FaultBand> Bands, IReadOnlyList<ScenarioFrame> Scenarios)
{
    /// <summary>The lines and tables of <see cref="LiveLab.Experiment"/>, in the console's format.</summary>
    public List<JsonObject> Experiment { get; } = [];

    /// <summary>Whether the nodes run a user's application. Then <see cref="Experiment"/> has its news.</summary>
    public bool IsApplication { get; init; }

    /// <summary>Whether the nodes run a user's program, from <c>--bin</c>.</summary>
    public bool IsProgram { get; init; }
}

/// <summary>A process: <c>running</c>, <c>starting</c>, <c>silent</c>, <c>paused</c> or <c>down</c>.</summary>
internal sealed record NodeFrame(string Name, string Life, int? Pid, string? Machine = null);

internal sealed record RuleFrame(string Id, string Text);

/// <summary>A scenario that runs. Its verdicts are null before the judge's first look.</summary>
internal sealed record ScenarioFrame(
    string Name, IReadOnlyDictionary<string, int> Parameters, string Summary, string Legend, bool HasLeaders, int? SuggestedRate, LoadStatus? Load,
    IReadOnlyList<PartFrame> Parts, IReadOnlyList<LiveVerdict>? Verdicts, IReadOnlyList<LoggedOperation> Operations, IReadOnlyList<Period> Periods)
{
    /// <summary>Null for an application.</summary>
    public ScenarioTraits? Traits { get; init; }

    /// <summary>Null where the lab does not know the roles' states.</summary>
    public JsonArray? Figures { get; init; }

    /// <summary>Null for an application or a program.</summary>
    public StageFrame? Stage { get; init; }

    /// <summary>Of the actor that supervises its roles on each node.</summary>
    public string? Path { get; init; }

    /// <summary>Null while its time runs by itself.</summary>
    public TimeState? Time { get; init; }
}

/// <summary>What stays the same while a scenario runs.</summary>
/// <param name="Messages">All kinds, so that each has its symbol before it is first seen.</param>
/// <param name="Setting">See <see cref="LiveForm.Setting"/>.</param>
/// <param name="KeepsRealTime">Why it cannot be slowed down; null if it can.</param>
/// <param name="HasHighlights">Whether time can stop at one.</param>
/// <param name="LoadDelay">See <see cref="LiveForm.LoadDelay"/>, in milliseconds.</param>
internal sealed record ScenarioTraits(IReadOnlyList<string> Messages, Cell? Setting, string? KeepsRealTime, bool HasHighlights, long LoadDelay);

/// <summary>A scenario on one node, as it was last seen there.</summary>
internal sealed record PartFrame(
    string Node, string Caption, long? Leads, string? Trouble, IReadOnlyList<GlimpseRow> Rows,
    long Sent, IReadOnlyList<SeenMessage> Messages, IReadOnlyList<Highlight> Highlights)
{
    public IReadOnlyList<LiveTally> Tallies { get; init; } = [];

    public bool IsTraitor { get; init; }

    /// <summary>A list of <see cref="ActorFrame"/>; null where the lab does not know the actors.</summary>
    public JsonNode? Actors { get; init; }
}
