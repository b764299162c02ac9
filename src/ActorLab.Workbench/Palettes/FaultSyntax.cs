using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands of <c>node</c>, <c>clocks</c> and <c>time</c> that real and simulated nodes share. Hosts add handlers.</summary>
internal static class FaultSyntax
{
    public const string NodeSummary = "Kill, pause and start the nodes' processes.";

    public static Parameter Nodes => Parameter.NodeList("nodes", "one or more nodes");

    public static Parameter ClockOwner => Parameter.Node("node", "whose clock");

    public static Command Kill => OnNodes("kill", "Ends processes at once (SIGKILL), as a power cut would; a paused one too.");

    public static Command Pause => OnNodes("pause", "Freezes processes (SIGSTOP): they keep their ports and answer nobody.");

    public static Command Resume => OnNodes("resume", "Resumes paused processes (SIGCONT).");

    public static Command Start => OnNodes("start", "Starts stopped nodes from their data.");

    public static Command Restart => OnNodes("restart", "Kills nodes and starts them again.");

    public static Command Skew => Of(
        "clocks skew n2 300ms", "Sets a node's clock ahead of true time, or behind it.",
        ClockOwner, Parameter.Text("offset", "such as 300ms, or -2s for a clock that is behind", 20));

    public static Command Bound => Of(
        "clocks bound 400ms", "Tells all roles how far off their clocks can be.",
        Parameter.Duration("epsilon", "half the width of the interval that roles read").Between(TimeSpan.Zero, ClockPlan.MaxOffset),
        Parameter.Flag("force", "accept a bound below the actual skew"));

    /// <summary>A command that is named by the second word of its example.</summary>
    public static Command Of(string example, string description, params Parameter[] parameters) =>
        new(example.Split(' ')[1], description) { Parameters = parameters, Example = example };

    public static Command OnNodes(string name, string description) => Of($"node {name} n1", description, Nodes);

    public static Command OnTime(string example, string description, params Parameter[] parameters) => Of($"time {example}", description,
    [
        .. parameters,
        Parameter.Text("scenario", "which one; the one whose time is held, or else the last one started, when left out", 100).AsSwitch(),
    ]);

    public static Command Deliver(Parameter message) => OnTime("deliver 7", "Delivers a message in flight now.", message);

    public static Command Drop(Parameter message) => OnTime("drop 7", "Loses a message in flight.", message);

    public static Command Duplicate(Parameter message) => OnTime("duplicate 7", "Puts a copy beside a message in flight.", message);
}
