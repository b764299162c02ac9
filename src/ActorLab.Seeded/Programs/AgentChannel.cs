namespace ActorLab.Seeded;

/// <summary>
/// Joins the lab to the agent in one simulated process. The two are in different load contexts, so only .NET's types and this
/// assembly's pass between them.
/// </summary>
internal sealed class AgentChannel(SimulatedProcess process, SimulatedTcp network)
{
    public SimulatedProcess Process => process;

    public SimulatedTcp Network => network;

    /// <summary>For a node: the agent's settings.</summary>
    public string ConfigJson { get; init; } = "";

    /// <summary>For a test: the method to run, as <c>Type.Method</c>.</summary>
    public string TestName { get; init; } = "";

    /// <summary>For a test: the folder of its stores, whose name is unique to the run.</summary>
    public string Folder { get; init; } = "";

    public string[] Arguments { get; init; } = [];

    /// <summary>Gets the agent's events: kind, subject and text.</summary>
    public required Action<int, string, string> OnEvent { get; init; }

    /// <summary>Gets sender, receiver and message whenever a local actor is sent one of the user's messages.</summary>
    public Action<string?, string, object>? OnLocalMessage { get; init; }

    /// <summary>The agent's routes: takes method, path and body, and returns status and JSON. Null until the agent has started.</summary>
    public Func<string, string, string, Task<(int Status, string Json)>>? Serve { get; set; }

    /// <summary>What SIGTERM does.</summary>
    public Action? Terminate { get; set; }
}
