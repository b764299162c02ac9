using System.Text.Json.Nodes;

namespace ActorLab.Core;

/// <summary>A moment in a turn at which the command <c>crash-after</c> can let a node crash.</summary>
/// <param name="Name">What the user types.</param>
/// <param name="When">A phrase for people, such as <c>when its decision is on disk</c>.</param>
/// <param name="Role">Whose turn.</param>
/// <param name="Note">What the role notes in that turn.</param>
/// <param name="AfterDisk">Whether the turn's disk is written by then; its messages are never sent.</param>
public sealed record CrashMoment(string Name, string When, string Role, string Note, bool AfterDisk)
{
    /// <summary>What the command <c>recover</c> reports after such a crash; null for nothing.</summary>
    public RecoveryReport? Recovery { get; init; }
}

/// <summary>Tells what became of the work that a crash interrupted.</summary>
/// <param name="Role">The role whose facts it reads.</param>
/// <param name="Describe">Gets the facts from before the restart and the current ones. Called again until its answer is final.</param>
public sealed record RecoveryReport(string Role, Func<Seq<RoleReport>, Seq<RoleReport>, (bool IsFinal, Seq<string> Lines)> Describe);

/// <summary>A page of text that a command prints, whether the algorithm runs or not.</summary>
/// <param name="Name">The command.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Show">Writes it.</param>
public sealed record Listing(string Name, string Summary, Action<OutputWriter> Show);

/// <summary>A part of a role's state that may be long, such as a log: a command and a route read some entries of it.</summary>
/// <param name="Name">The command, and the route behind the scenario's name.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Role">Whose state.</param>
/// <param name="Read">From the state, the first index that was asked for (null for the end) and the number of entries, on the node.</param>
/// <param name="Show">Writes what was read, with the name of the node.</param>
public sealed record Excerpt(
    string Name, string Summary, string Role, Func<object, long?, int, JsonObject> Read, Action<OutputWriter, string, JsonObject> Show);

/// <summary>What the lab knows of one node, for the status of an algorithm.</summary>
/// <param name="Node">Its name.</param>
/// <param name="Life">What becomes of its process, for people.</param>
/// <param name="IsRunning">Whether its process runs.</param>
/// <param name="Facts">What the inspector says of the role, of several the first; null where it did not answer.</param>
/// <param name="Halt">Why a role there runs no more though its process does; null where all do. The lab prints it below the status.</param>
public sealed record RoleReport(string Node, Cell Life, bool IsRunning, JsonObject? Facts, string? Halt)
{
    /// <summary>What the inspectors say of all roles that were asked; those that did not answer, or are not there, are missing.</summary>
    public Map<string, JsonObject> Roles { get; init; }
}

/// <summary>The status of an algorithm, from what its nodes say.</summary>
/// <param name="Summary">One sentence on what it shows.</param>
/// <param name="Roles">The roles whose facts it wants.</param>
/// <param name="Show">Writes it, with who leads and in which term; null where nobody does.</param>
public sealed record StatusForm(string Summary, Seq<string> Roles, Action<OutputWriter, Seq<RoleReport>, LeaderInTerm?> Show)
{
    /// <summary>Of one role.</summary>
    public StatusForm(string summary, string role, Action<OutputWriter, Seq<RoleReport>, LeaderInTerm?> show)
        : this(summary, [role], show)
    {
    }
}

/// <summary>Who leads.</summary>
/// <param name="Node">The leader.</param>
/// <param name="Term">In the algorithm's own count.</param>
public sealed record LeaderInTerm(string Node, long Term);

/// <summary>How to see who leads: in a role whose state has a certain fact.</summary>
/// <param name="Role">The role whose state tells.</param>
/// <param name="Fact">The fact that tells.</param>
/// <param name="Is">What it is where the role leads.</param>
/// <param name="Term">The fact with the number of the leadership: of several, the highest counts.</param>
public sealed record Leading(string Role, string Fact, string Is, string Term)
{
    /// <summary>The message that lets a role stand for election now: the command <c>elect</c>; null where there is none.</summary>
    public Func<object>? Stand { get; init; }

    /// <summary>
    /// Tells <c>trace tail</c> what to hide. Given the text of a message or timer, it returns an empty string for a heartbeat and null
    /// for other traffic. For a reply that may be either, it returns the part that stays the same while nothing happens.
    /// </summary>
    public Func<string, string?> NewsIn { get; init; } = _ => null;

    /// <summary>Why a node cannot win an election, as a sentence, from the facts of all nodes and who leads; null where it may.</summary>
    public Func<string, Seq<RoleReport>, string?, string?> WhyNot { get; init; } = (_, _, _) => null;
}
