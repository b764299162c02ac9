namespace ActorLab.Seeded;

/// <summary>
/// Joins the lab to the agent in one simulated process. The two are in different load contexts, so only .NET's types and this
/// assembly's pass between them.
/// </summary>
public sealed class AgentChannel(SimulatedProcess process)
{
    public SimulatedProcess Process => process;

    /// <summary>For a node: the agent's settings.</summary>
    public string ConfigJson { get; init; } = "";

    /// <summary>Whether it is a node whose program forms a cluster.</summary>
    public bool HasCluster { get; init; }

    /// <summary>Asked with the persistence ids of each write. Gives the JSON of a fault that strikes only that write, or null.</summary>
    public Func<string[], string?>? FaultOfWrite { get; init; }

    /// <summary>Whether the inspector keeps its history, for the stage of a report.</summary>
    public bool IsInspected { get; init; }

    /// <summary>What a process of tests is to do; null for any other process.</summary>
    public TestTask? Test { get; init; }

    /// <summary>For a test: the folder of its stores, whose name is unique to the run.</summary>
    public string Folder { get; init; } = "";

    /// <summary>Gets the agent's events: kind, subject and text.</summary>
    public required Action<int, string, string> OnEvent { get; init; }

    /// <summary>Gets sender, receiver and message whenever a local actor is sent one of the user's messages.</summary>
    public Action<string?, string, object>? OnLocalMessage { get; init; }

    /// <summary>Gets the peer, the bytes and the user's message of each packet that Akka sends with one.</summary>
    public Action<string, ReadOnlyMemory<byte>, object>? OnPacketSent { get; init; }

    /// <summary>Gets the peer and the bytes of each packet that Akka receives.</summary>
    public Action<string, ReadOnlyMemory<byte>>? OnPacketReceived { get; init; }

    /// <summary>Gets each state and kind of message when this copy of the program first reaches it.</summary>
    public Action<string>? OnReached { get; init; }

    /// <summary>Returns the addresses that discovery lists now.</summary>
    public Func<IEnumerable<string>> Discover { get; init; } = () => [];

    /// <summary>The services of the run, by their hosts.</summary>
    public IReadOnlyDictionary<string, ServiceChannel> Services { get; init; } = new Dictionary<string, ServiceChannel>();

    /// <summary>The agent's routes: takes method, path and body, and returns status and JSON. Null until the agent has started.</summary>
    public Func<string, string, string, Task<(int Status, string Json)>>? Serve { get; set; }
}

/// <summary>Joins the lab to one of a description's services.</summary>
public sealed class ServiceChannel
{
    /// <summary>How much later it answers.</summary>
    public TimeSpan Delay { get; set; }

    /// <summary>Whether it does the work, and then resets the connection.</summary>
    public bool LosesAnswers { get; set; }

    /// <summary>The requests that met a delay or lost their answer.</summary>
    public long Struck { get; set; }

    /// <summary>Each request that its handler got, as JSON.</summary>
    public List<string> Received { get; } = [];

    /// <summary>Gets a clause for the story whenever it has handled a request.</summary>
    public Action<string>? Handled { get; init; }
}
