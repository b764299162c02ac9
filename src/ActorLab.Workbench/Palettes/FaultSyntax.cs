using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>The commands of <c>node</c> and <c>live</c> that real and simulated nodes share. Hosts add handlers.</summary>
internal static class FaultSyntax
{
    public const string NodeSummary = "Kill, pause and start the nodes' processes.";

    public static Parameter Nodes => Parameter.NodeList("nodes", "one or more nodes");

    public static Command List => Of("node list", "Lists the nodes and their processes, and the machines of a lab that has several.");

    public static Command Kill => OnNodes("kill", "Ends processes at once (SIGKILL), as a power cut would; a paused one too.");

    public static Command Pause => OnNodes("pause", "Freezes processes (SIGSTOP): they keep their ports and answer nobody.");

    public static Command Resume => OnNodes("resume", "Resumes paused processes (SIGCONT).");

    public static Command Start => OnNodes("start", "Starts stopped nodes from their data.");

    public static Command Restart => OnNodes("restart", "Kills nodes and starts them again.");

    public static Command GracefulRestart =>
        OnNodes("restart", "Stops nodes gracefully and starts them again. A simulated node stops at once.");

    public static Command Verdict => Of(
        "live verdict raft", "Checks a scenario's run so far. Fails if a property is broken or cannot be checked.",
        Parameter.Text("scenario", "a running scenario", 100));

    /// <summary>A command that is named by the second word of its example.</summary>
    public static Command Of(string example, string description, params Parameter[] parameters) =>
        new(example.Split(' ')[1], description) { Parameters = parameters, Example = example };

    public static Command OnNodes(string name, string description) => Of($"node {name} n1", description, Nodes);
}
