using System.Text.Json;
using ActorLab.Applications;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What is drawn from a seed. What is null is up to the seed, or follows from the application's settings.</summary>
/// <param name="Faults">What <c>--faults</c> says.</param>
/// <param name="Plan">Faults that every run has, as JSON.</param>
/// <param name="Time">How long the faults go on.</param>
/// <param name="Rate">Operations a second.</param>
/// <param name="Recovery">See <see cref="Run.RecoversWithin"/>.</param>
internal sealed record Weather(string Faults, string? Plan, TimeSpan? Time, int? Rate, TimeSpan? Recovery)
{
    /// <exception cref="Console.BadInput">It makes no sense for this application.</exception>
    public Storm StormOf(long seed, Application application, TimeSpan patience)
    {
        var (nodes, time) = (NodeId.Range(application.Nodes.Count).ToSet(), Time ?? Storms.UsualTime(patience));
        var given = AppRuns.Checked(Plan is null ? FaultPlan.None : FaultJson.Read(Plan), nodes, isSimulated: true);
        var storm = Storms.Draw(Faults, application, seed, time, patience, Rate);
        return storm with { Plan = new TestRequest("", new Dictionary<string, string>(), seed, time).Merge(given, () => storm.Plan) };
    }
}

/// <summary>One run for a seeded host to make.</summary>
internal sealed record SeedJob(long Seed, Weather Weather)
{
    /// <summary>As JSON; null to draw it from the seed.</summary>
    public string? Storm { get; init; }

    /// <summary>Where the report goes; null for none.</summary>
    public string? Folder { get; init; }

    /// <summary>For the report: runs it again.</summary>
    public string Command { get; init; } = "";

    /// <summary>Whether the steps are written down even if the run holds.</summary>
    public bool KeepsSteps { get; init; }

    /// <summary>When to stop, or to break into the debugger, counted from the start of the storm.</summary>
    public TimeSpan? Until { get; init; }

    public bool WaitsForDebugger { get; init; }

    /// <summary>For the report: the <see cref="SearchDoubt"/> that makes the run undecided; null for none.</summary>
    public string? Doubt { get; init; }

    /// <summary>Whether garbage is collected afterwards, so that <see cref="SeedOutcome.HeapBytes"/> is current.</summary>
    public bool Collects { get; init; }
}

/// <summary>What came of a <see cref="SeedJob"/>.</summary>
/// <param name="Json">Its <see cref="TestRecord"/>.</param>
internal sealed record SeedOutcome(string Json)
{
    /// <summary>As JSON; null for a run that held, and for a test of local actors.</summary>
    public string? Storm { get; init; }

    /// <summary>A file with a line for each step; null if none was written.</summary>
    public string? Steps { get; init; }

    /// <summary>What the process keeps alive, as of its last full collection.</summary>
    public long HeapBytes { get; init; }

    /// <summary>The process makes no further run.</summary>
    public bool IsLast { get; init; }

    [System.Text.Json.Serialization.JsonIgnore]
    public TestRecord Record => field ??= RecordIn(Json);

    public static TestRecord RecordIn(string json) =>
        JsonSerializer.Deserialize<TestRecord>(json, JsonCalls.Options) ?? throw new JsonException();
}
