using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>Something that a role's state says to people and to metrics: a text, a number, or yes or no.</summary>
public readonly record struct Fact(string Name, object? Value);

/// <summary>
/// What a role's state looks like to people: a few facts, in the order in which they are shown. Like all that a form makes of states, it gets
/// that of the role itself, also where a reliable link is around it.
/// </summary>
public delegate Seq<Fact> Inspector(object state);

/// <summary>How an operation ended, as the state of the role that took it tells; null while it does not.</summary>
/// <param name="before">The state when the operation came.</param>
/// <param name="now">The state now.</param>
public delegate OperationAnswer? FinalAnswer(object before, object now);

/// <summary>An algorithm as nodes run it and its users see it.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Build">Throws <see cref="FormatException"/> with a sentence.</param>
public record ClusterForm(string Name, string Summary, Func<ScenarioRequest, Scenario> Build)
{
    /// <summary>A command to begin with.</summary>
    public string FirstCommand { get; init; } = $"{Name} status";

    /// <summary>What shapes it: users set them as it starts. Where there are some, there are no others.</summary>
    public Seq<ScenarioParameter> Parameters { get; init; }

    /// <summary>Whether what it holds lies on disks, and outlives a stop.</summary>
    public bool IsDurable { get; init; } = true;

    /// <summary>Whether it has sharded entities. A lab that runs it from the start gets sharding and a split-brain resolver.</summary>
    public bool IsSharded { get; init; }

    /// <summary>What users may ask for: each is a command.</summary>
    public Seq<OperationKind> Operations { get; init; }

    /// <summary>By role.</summary>
    public Map<string, Inspector> Inspectors { get; init; }

    /// <summary>How to see who leads; null for an algorithm without leaders.</summary>
    public Leading? Leading { get; init; }

    /// <summary>
    /// Words a command as a message of the algorithm; null where the role takes <see cref="Core.Invoke"/>, or the command is a message.
    /// </summary>
    public Func<OperationRequest, object>? Invoke { get; init; }

    /// <summary>Whether a command only reads, so that one without an answer leaves no doubt; null where all may write.</summary>
    public Func<object, bool>? Reads { get; init; }

    /// <summary>How a reply is told; null where its canonical text will do.</summary>
    public Func<object, OperationAnswer>? Answer { get; init; }

    /// <summary>For commands whose reply says only that they are on their way: how to see their end. Null for all others.</summary>
    public Func<object, FinalAnswer?> FinalAnswerTo { get; init; } = _ => null;

    /// <summary>Shows the answer to an operation to people; null where its <c>reply</c> will do.</summary>
    public Action<OutputWriter, JsonObject>? Show { get; init; }

    /// <summary>What the command <c>status</c> shows; null for the facts of all roles.</summary>
    public StatusForm? Status { get; init; }

    /// <summary>What the live page shows and offers.</summary>
    public LiveForm Live { get; init; } = new();

    /// <summary>How <c>lab test</c> runs it.</summary>
    public TestForm Test { get; init; } = new();

    /// <summary>Parts of a state that commands read.</summary>
    public Seq<Excerpt> Excerpts { get; init; }

    /// <summary>Texts that commands print.</summary>
    public Seq<Listing> Listings { get; init; }

    /// <summary>Where the command <c>crash-after</c> lets a node crash.</summary>
    public Seq<CrashMoment> CrashMoments { get; init; }

    /// <summary>The parameters that are sets of nodes, one for each kind of role: the command <c>place</c> sets them.</summary>
    public Seq<string> Places { get; init; }

    /// <summary>
    /// Under which paths HTTP serves the replicated key-value store: empty for <c>/kv</c>, <c>/raft</c> for <c>/raft/kv</c>.
    /// </summary>
    public Seq<string> StorePaths { get; init; }

    /// <summary>The settings that <see cref="Build"/> reads: a recording keeps their values.</summary>
    public Seq<string> ShapedBy { get; init; }

    /// <summary>
    /// A word for what a role became between two states that others saw one after the other, such as <c>leader</c>; null where
    /// nothing worth counting happened. Called for every turn.
    /// </summary>
    public Func<object, object, string?>? Becomes { get; init; }

    /// <summary>
    /// The commands that take a node out of the members and in again, which is the way back for one whose disk is lost; null where
    /// the members cannot change.
    /// </summary>
    public Func<string, (string Leave, string Join)>? Membership { get; init; }

    /// <summary>Builds it for nodes that are there.</summary>
    /// <exception cref="FormatException">The parameters do not fit, or it wants other nodes; the sentence says which.</exception>
    public Scenario For(ScenarioRequest request)
    {
        var scenario = Built(request);
        var absent = scenario.Nodes.Except(request.Nodes).ToList();
        return absent.Count == 0
            ? scenario
            : throw new FormatException($"{Name} needs {string.Join(", ", absent)} too; this lab has {string.Join(", ", request.Nodes)}.");
    }

    /// <summary>What a builder cannot make, whatever it throws for that, is a sentence for whoever asked.</summary>
    private Scenario Built(ScenarioRequest request)
    {
        if (!Parameters.IsEmpty)
        {
            _ = new ScenarioArguments(Name, Parameters, request.Parameters);
        }

        try
        {
            return Build(request);
        }
        catch (ArgumentException e)
        {
            throw new FormatException(e.Message, e);
        }
    }
}
