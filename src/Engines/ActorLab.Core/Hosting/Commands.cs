using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>A point in a turn at which the <c>crash-after</c> command can crash a node.</summary>
/// <param name="Name">The name that the user types.</param>
/// <param name="When">A phrase that describes the point, such as <c>when its decision is on disk</c>.</param>
/// <param name="Role">The name of the role that takes the turn.</param>
/// <param name="Note">The start of the note that identifies the turn.</param>
/// <param name="AfterDisk">Whether the turn's disk is written before the crash. Messages that wait for the disk are never sent.</param>
public sealed record CrashMoment(string Name, string When, string Role, string Note, bool AfterDisk)
{
    /// <summary>What the <c>recover</c> command reports after such a crash; null for no report.</summary>
    public RecoveryReport? Recovery { get; init; }
}

/// <summary>Reports what happened to the work that a crash interrupted.</summary>
/// <param name="Role">The role whose facts it reads.</param>
/// <param name="Describe">
/// Given the facts from before the restart and the current ones, returns the lines to show. It is called again until its answer is final.
/// </param>
public sealed record RecoveryReport(string Role, Func<Seq<RoleReport>, Seq<RoleReport>, (bool IsFinal, Seq<string> Lines)> Describe);

/// <summary>A page of text that a command prints, whether or not the algorithm is running.</summary>
/// <param name="Name">The command's name.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Show">Writes the text.</param>
public sealed record Listing(string Name, string Summary, Action<OutputWriter> Show);

/// <summary>A potentially long part of a role's state, such as a log. A command and an HTTP route read a range of its entries.</summary>
/// <param name="Name">The command's name, which is also the route's path after the scenario's name.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Role">The name of the role whose state is read.</param>
/// <param name="Read">
/// Runs on the node and reads the entries, given the state, the first index (null for the last entries) and the number of entries.
/// </param>
/// <param name="Show">Prints the entries, given the name of the node they came from.</param>
public sealed record Excerpt(
    string Name, string Summary, string Role, Func<object, long?, int, JsonObject> Read, Action<OutputWriter, string, JsonObject> Show);

/// <summary>Defines an algorithm's <c>status</c> command, which is built from reports of its nodes.</summary>
/// <param name="Summary">One sentence that says what it shows.</param>
/// <param name="Roles">The names of the roles whose facts it needs.</param>
/// <param name="Show">Prints the status, given the reports and the current leader, which is null if there is none.</param>
public sealed record StatusForm(string Summary, Seq<string> Roles, Action<OutputWriter, Seq<RoleReport>, LeaderInTerm?> Show)
{
    /// <summary>Creates a status that needs the facts of only one role.</summary>
    public StatusForm(string summary, string role, Action<OutputWriter, Seq<RoleReport>, LeaderInTerm?> show)
        : this(summary, [role], show)
    {
    }
}

/// <summary>The current leader and its term.</summary>
/// <param name="Node">The leader's node.</param>
/// <param name="Term">The term, or the algorithm's equivalent.</param>
public sealed record LeaderInTerm(string Node, long Term);

/// <summary>How to find an algorithm's leader: it is the role in which a given fact has a given value.</summary>
/// <param name="Role">The name of the role to inspect.</param>
/// <param name="Fact">The name of the fact that identifies a leader.</param>
/// <param name="Is">The value that this fact has in a leader.</param>
/// <param name="Term">The name of the fact that holds the term. If several roles claim to be the leader, the highest term wins.</param>
public sealed record Leading(string Role, string Fact, string Is, string Term)
{
    /// <summary>
    /// Creates the message that makes a role start an election now, for the <c>elect</c> command; null if there is no such message.
    /// </summary>
    public Func<object>? Stand { get; init; }

    /// <summary>
    /// Tells <c>trace tail</c> what to hide. Given the text of a message or timer, it returns an empty string for a heartbeat and null
    /// for other traffic. For a reply that may be either, it returns the part that stays the same while nothing happens.
    /// </summary>
    public Func<string, string?> NewsIn { get; init; } = _ => null;

    /// <summary>
    /// Given a node, the reports of all nodes and the current leader, returns a sentence that says why the node cannot win an election, or
    /// null if it can.
    /// </summary>
    public Func<string, Seq<RoleReport>, string?, string?> WhyNot { get; init; } = (_, _, _) => null;
}
