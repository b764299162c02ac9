using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>A named value taken from a role's state, for display and metrics: a string, a number or a boolean.</summary>
public readonly record struct Fact(string Name, object? Value);

/// <summary>
/// Summarizes a role's state as a few facts, in display order. Like every callback of a cluster form, it receives the role's own state,
/// even if a reliable link wraps the role.
/// </summary>
public delegate Seq<Fact> Inspector(object state);

/// <summary>
/// Reads an operation's outcome from the state of the role that accepted it. Returns null while the outcome is not known.
/// </summary>
/// <param name="before">The state when the operation arrived.</param>
/// <param name="now">The current state.</param>
public delegate OperationAnswer? FinalAnswer(object before, object now);

/// <summary>Describes how an algorithm runs on a real cluster, and the commands and views that its users get.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="Build">
/// Builds the scenario for a request. If that is impossible, throw a <see cref="FormatException"/> with a message for the user.
/// </param>
/// <remarks>
/// A form holds descriptions and not handlers, which would bring tasks and HTTP into the pure layer.
/// </remarks>
public record ClusterForm(string Name, string Summary, Func<ScenarioRequest, Scenario> Build)
{
    /// <summary>The command that users are advised to try first.</summary>
    public string FirstCommand { get; init; } = $"{Name} status";

    /// <summary>The parameters that users can set when starting it. If any are declared, all other names are rejected.</summary>
    public Seq<ScenarioParameter> Parameters { get; init; }

    /// <summary>Whether its data is stored on disk and survives a stop.</summary>
    public bool IsDurable { get; init; } = true;

    /// <summary>Whether it has sharded entities. A lab that runs it from the start gets sharding and a split-brain resolver.</summary>
    public bool IsSharded { get; init; }

    /// <summary>Builds the same roles without Akka.Cluster.Sharding, for a lesson's simulated nodes.</summary>
    public Func<ScenarioRequest, Scenario>? BuildUnsharded { get; init; }

    /// <summary>The operations that users can request. Each becomes a command.</summary>
    public Seq<OperationKind> Operations { get; init; }

    /// <summary>The inspector that summarizes each role's state, keyed by role name.</summary>
    public Map<string, Inspector> Inspectors { get; init; }

    /// <summary>How to find the leader from the roles' states; null for a leaderless algorithm.</summary>
    public Leading? Leading { get; init; }

    /// <summary>
    /// Converts a request into one of the algorithm's messages. Leave it null if the role accepts <see cref="Core.Invoke"/>, or if the
    /// command already is a message.
    /// </summary>
    public Func<OperationRequest, object>? Invoke { get; init; }

    /// <summary>
    /// Whether a command is read-only, and so cannot have changed anything if it goes unanswered. If null, every command may write.
    /// </summary>
    public Func<object, bool>? Reads { get; init; }

    /// <summary>Converts a role's reply into the answer that users get; null to use the reply's canonical text.</summary>
    public Func<object, OperationAnswer>? Answer { get; init; }

    /// <summary>
    /// For a command whose reply only acknowledges it, returns the function that detects its outcome. Returns null for other commands.
    /// </summary>
    public Func<object, FinalAnswer?> FinalAnswerTo { get; init; } = _ => null;

    /// <summary>Prints the answer to an operation; null to print just its <c>reply</c> field.</summary>
    public Action<OutputWriter, JsonObject>? Show { get; init; }

    /// <summary>What the <c>status</c> command shows; null to show the facts of all roles.</summary>
    public StatusForm? Status { get; init; }

    /// <summary>What the live page shows and offers.</summary>
    public LiveForm Live { get; init; } = new();

    /// <summary>How <c>lab test</c> runs it.</summary>
    public TestForm Test { get; init; } = new();

    /// <summary>The parts of a role's state that commands can read.</summary>
    public Seq<Excerpt> Excerpts { get; init; }

    /// <summary>Texts that commands print.</summary>
    public Seq<Listing> Listings { get; init; }

    /// <summary>The points at which the <c>crash-after</c> command can crash a node.</summary>
    public Seq<CrashMoment> CrashMoments { get; init; }

    /// <summary>The names of the parameters that say which nodes run each kind of role. The <c>place</c> command sets them.</summary>
    public Seq<string> Places { get; init; }

    /// <summary>
    /// The path prefixes under which HTTP serves the replicated key-value store: an empty string for <c>/kv</c>, <c>/raft</c> for
    /// <c>/raft/kv</c>.
    /// </summary>
    public Seq<string> StorePaths { get; init; }

    /// <summary>The names of the settings that <see cref="Build"/> reads. Recordings store their values.</summary>
    public Seq<string> ShapedBy { get; init; }

    /// <summary>
    /// Given two successive visible states of a role, returns a word for what it became, such as <c>leader</c>, or null if there is no
    /// change to count. Called on every turn.
    /// </summary>
    public Func<object, object, string?>? Becomes { get; init; }

    /// <summary>
    /// Returns the commands that remove a node from the membership and add it again, which is how a node rejoins after losing its disk.
    /// Null if the membership is fixed.
    /// </summary>
    public Func<string, (string Leave, string Join)>? Membership { get; init; }

    /// <summary>Builds the scenario for a request, and checks that the lab has every node it needs.</summary>
    /// <exception cref="FormatException">The parameters are invalid, or the scenario needs nodes that the lab does not have.</exception>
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
