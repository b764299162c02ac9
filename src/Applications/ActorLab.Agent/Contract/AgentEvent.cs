using System.Text;

namespace ActorLab.Agent;

public enum AgentEventKind
{
    /// <summary>The program cannot be a node. The text says why, and what to do.</summary>
    Refusal,

    /// <summary>
    /// A setting that the lab changed: the subject is its name, and the text has a line each for the new and the old value.
    /// </summary>
    Override,
    Warning,

    /// <summary>An entity or singleton started: the subject is its name, and the text its <see cref="AgentEvent.Home"/>.</summary>
    Started,
    Stopped,

    /// <summary>The subject is the level.</summary>
    Log,

    /// <summary>The process is running. The subject is its member's uid.</summary>
    Tick,

    /// <summary>The cluster makes this node end: the subject is Akka's reason.</summary>
    Ending,

    /// <summary>The agent is about to kill its process at a write, as it was told to.</summary>
    Killed,

    /// <summary>This node sees a member change. The subject is its uid, and the text is its name, a space and its status.</summary>
    Member,

    /// <summary>Something has gone wrong in this node. The subject is one of <see cref="AgentJudges"/>.</summary>
    Finding,

    /// <summary>An actor keeps failing soon after it starts, but with pauses, as it should while something is down.</summary>
    SlowLoop,

    /// <summary>A claim was true or false for the first time in this process. The subject is its judge's name.</summary>
    Claim,

    /// <summary>This process has first written to a persistence id. The subject is the journal's section.</summary>
    Stored,

    /// <summary>A peer keeps writing to a connection that this node no longer reads. The subject is the peer.</summary>
    Crossed,

    /// <summary>Follows the first tick. The text is a <see cref="ClusterSettingsReport"/>.</summary>
    Settings,

    /// <summary>A part of Akka stands still, though the process runs. The text says which. It is repeated at every tick.</summary>
    HeldUp,

    /// <summary>Akka's split-brain resolver has decided here, and is about to mark members as down.</summary>
    Decided,

    /// <summary>A peer has said that the hand-over of a singleton is done. The subject is the peer.</summary>
    HandedOver,

    /// <summary>The program has looked for a host that does not exist. The subject is its name.</summary>
    ReachedOut,

    /// <summary>A background service has stopped its host. The text is a clause that begins with "threw".</summary>
    ServiceFailed,

    /// <summary>Some of the program's own requests have ended: see <see cref="AskReport"/>.</summary>
    Asked,

    /// <summary>A shard region has started. Each line of the text has an entity id and a shard: see <see cref="ShardSamples"/>.</summary>
    Sharded,

    /// <summary>The program was kept from something outside the lab. The subject is what, and the text is a <see cref="Reach"/>.</summary>
    Denied,

    /// <summary>The lab has replaced several seed nodes, of which the first was the program's own address. That is the subject.</summary>
    FirstSeed,

    /// <summary>A supervisor has logged an actor's exception. The subject is its type, and the text its message.</summary>
    ActorFailed,
}

/// <summary>The ways in which a program reaches outside the lab.</summary>
public enum Reach
{
    Connection,
    FileChange,
    Signal,
}

/// <summary>
/// What an agent tells the lab. Each is one line on standard error, because the lab still gets what is in that pipe after a kill.
/// </summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="Kind">What happened.</param>
/// <param name="Subject">To whom.</param>
/// <param name="Text">The rest.</param>
public sealed record AgentEvent(long At, AgentEventKind Kind, string Subject, string Text)
{
    /// <summary>Stands before the JSON.</summary>
    public const string Mark = "\u001eactorlab ";

    /// <summary>The subject of a warning about an address outside the lab.</summary>
    public const string Outside = "outside";

    public static readonly TimeSpan TickEvery = TimeSpan.FromMilliseconds(400);

    private const int MaxText = 1_000;

    private static readonly Stream Pipe = Console.OpenStandardError();

    /// <summary>Takes kind, subject and text to the lab. A simulation replaces it.</summary>
    public static Action<AgentEventKind, string, string> Sink { get; set; } = Print;

    public static void Tell(AgentEventKind kind, string subject, string text = "") => Sink(kind, Shorten(subject), Shorten(text));

    /// <summary>Ends the process at once, before the program can reach anything that it is configured for.</summary>
    [System.Diagnostics.CodeAnalysis.DoesNotReturn]
    public static void Refuse(string sentence)
    {
        Tell(AgentEventKind.Refusal, "", sentence);
        CurrentProcess.Kill();
    }

    /// <summary>Reads the text of an event of the kind <see cref="AgentEventKind.Member"/>. The status is Akka's name for it.</summary>
    public (string Name, string Status) MemberChange() => Text.Split(' ') is [var name, var status] ? (name, status) : (Text, "");

    /// <summary>Reads the text of a start: the name of the actor's shard or manager, and that one's cluster role, or nothing.</summary>
    public (string Parent, string Role) Home() => Text.Split(' ', 2) is [var parent, var role] ? (parent, role) : (Text, "");

    private static void Print(AgentEventKind kind, string subject, string text)
    {
        var line = Encoding.UTF8.GetBytes($"{Mark}{AgentJson.Write(new AgentEvent(Reported.Now, kind, subject, text))}\n");
        lock (Pipe)
        {
            Pipe.Write(line);
        }
    }

    private static string Shorten(string text) => text.Length <= MaxText ? text : $"{text[..MaxText]}...";
}
