using System.Text.Json;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One run for a worker process to make.</summary>
internal sealed record SimulationJob(long Seed, StormOptions StormOptions)
{
    /// <summary>The storm as JSON; null to draw it from the seed.</summary>
    public string? Storm { get; init; }

    /// <summary>Where the report goes; null for none.</summary>
    public string? Folder { get; init; }

    /// <summary>The command that runs it again, for the report.</summary>
    public string Command { get; init; } = "";

    /// <summary>Whether the steps are written down even if the run holds.</summary>
    public bool KeepsSteps { get; init; }

    /// <summary>See <see cref="AppRequest.LoadsAfresh"/>.</summary>
    public bool LoadsAfresh { get; init; }

    /// <summary>When to stop, or to break into the debugger, counted from the start of the storm.</summary>
    public TimeSpan? Until { get; init; }

    public bool WaitsForDebugger { get; init; }

    /// <summary>With this, the run does not stop at <see cref="Until"/>, but goes on with other dice.</summary>
    public long? ForkSeed { get; init; }

    /// <summary>A route that each node is asked when the run stops; null for none.</summary>
    public string? Question { get; init; }

    /// <summary>For the report; null if it was not looked for.</summary>
    public NoReturn? NoReturn { get; init; }

    /// <summary>Why the search as a whole is undecided, for the report; null if it is not.</summary>
    public string? Doubt { get; init; }

    /// <summary>Whether garbage is collected afterwards, so that <see cref="SimulationOutcome.HeapBytes"/> is current.</summary>
    public bool Collects { get; init; }

    /// <summary>Whether it only asks for the tests of a project. The outcome's JSON is their list then.</summary>
    public bool ListsTests { get; init; }

    /// <summary>The test of a project that it runs; null for the one that the application names, if any.</summary>
    public string? Test { get; init; }

    /// <inheritdoc cref="Scheduling.FirstCome"/>
    public FirstCome? FirstCome { get; init; }

    /// <inheritdoc cref="Scheduling.IsTold"/>
    public bool IsTold { get; init; }

    /// <summary>Whether a test's clock shows the real date.</summary>
    public bool BeginsToday { get; init; }

    /// <summary>Whether the outcome lists all departures from first-come order.</summary>
    public bool ReportsDepartures { get; init; }

    /// <summary>Why the test fails, a line each, for the report.</summary>
    public IReadOnlyList<string> Why { get; init; } = [];
}

/// <summary>What came of a <see cref="SimulationJob"/>.</summary>
/// <param name="Json">Its <see cref="TestRecord"/>.</param>
internal sealed record SimulationOutcome(string Json)
{
    /// <summary>The storm as JSON; null for a run that held, and for a test of local actors.</summary>
    public string? Storm { get; init; }

    /// <summary>A file with a line for each step; null if none was written.</summary>
    public string? Steps { get; init; }

    /// <summary>The user's static fields that the run has changed, if its steps were asked for.</summary>
    public string[] ChangedFields { get; init; } = [];

    /// <summary>Whether a node has started again.</summary>
    public bool HadRestart { get; init; }

    /// <summary>The live heap of the worker, as of its last full collection.</summary>
    public long HeapBytes { get; init; }

    /// <summary>Whether the worker is stuck or worn out, and must be replaced.</summary>
    public bool IsLast { get; init; }

    /// <summary>The story of a cluster's run that has a report.</summary>
    public IReadOnlyList<StoryRow> Rows { get; init; } = [];

    /// <summary>The JSON of each host for <see cref="SimulationJob.Question"/>, or null for one that is down.</summary>
    public Dictionary<string, string?>? Answers { get; init; }

    /// <summary>Null unless a test of a project has run to its end.</summary>
    public TestOutcome? Test { get; init; }

    [System.Text.Json.Serialization.JsonIgnore]
    public TestRecord Record { get => field ??= RecordIn(Json); private init; }

    /// <summary>The same with another record.</summary>
    public SimulationOutcome With(TestRecord record) => this with { Json = record.ToJson(), Record = record };

    public static TestRecord RecordIn(string json) =>
        JsonSerializer.Deserialize<TestRecord>(json, JsonCalls.Options) ?? throw new JsonException();
}
