using ActorLab.Console;

namespace ActorLab.Workbench;

/// <summary>The commands of <c>node</c> and <c>live</c> that only read. Hosts add handlers.</summary>
public static class FaultSyntax
{
    public const string NodeSummary = "Kill, pause and start the nodes' processes.";

    public static Parameter Nodes => Parameter.NodeList("nodes", "one or more nodes");

    public static Command List => Reading("node list", "Lists the nodes and their processes, and the machines of a lab that has several.");

    public static Command Verdict => Reading(
        "live verdict raft", "Checks a scenario's run so far. Fails if a property is broken or cannot be checked.",
        Parameter.Text("scenario", "a running scenario", 100));

    /// <summary>A command that is named by the second word of its example.</summary>
    public static Command Of(string example, string description, params Parameter[] parameters) =>
        new(example.Split(' ')[1], description) { Parameters = parameters, Example = example };

    /// <summary>The same, for a command that changes nothing.</summary>
    public static Command Reading(string example, string description, params Parameter[] parameters) =>
        Of(example, description, parameters) with { OnlyReads = true };
}
