namespace ActorLab.Seeded;

/// <summary>
/// Joins the lab to the agent in one simulated process. The two are in different load contexts, so only .NET's types and this
/// assembly's pass between them.
/// </summary>
/// <param name="process">Where the program runs.</param>
/// <param name="network">That of the run.</param>
internal sealed class Guest(SeededProcess process, SeededNetwork network)
{
    public SeededProcess Process => process;

    public SeededNetwork Network => network;

    /// <summary>The agent's settings, as JSON; or the test to run, as <c>Type.Method</c>.</summary>
    public required string Orders { get; init; }

    /// <summary>For the stores of a test. No other run has its name.</summary>
    public string Folder { get; init; } = "";

    public string[] Arguments { get; init; } = [];

    /// <summary>Gets the agent's events: kind, subject and text.</summary>
    public required Action<int, string, string> Hear { get; init; }

    /// <summary>
    /// Told of each message of the user's that a local actor is sent: from whom, to whom, and what. Null if nobody looks.
    /// </summary>
    public Action<string?, string, object>? Sees { get; init; }

    /// <summary>The agent's routes: takes method, path and body, and returns status and JSON. Null until the agent has started.</summary>
    public Func<string, string, string, Task<(int Status, string Json)>>? Serve { get; set; }

    /// <summary>What SIGTERM does.</summary>
    public Action? Terminate { get; set; }
}
