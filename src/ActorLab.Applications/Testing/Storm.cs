using System.Text.Json;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>One operation of a <see cref="Storm"/>.</summary>
/// <param name="At">When it is sent.</param>
/// <param name="Client">The place of its node among those with clients.</param>
/// <param name="Number">Makes its argument unique.</param>
/// <param name="Seed">Decides what it asks.</param>
internal sealed record Errand(TimeSpan At, int Client, long Number, int Seed)
{
    /// <summary>The place of the workload that it writes to; null if its seed decides that too.</summary>
    public int? Writes { get; init; }
}

/// <summary>All that happens to an application in one run. Any part can be taken out, and the rest still makes sense.</summary>
/// <param name="Seed">In a simulation, it decides the order of steps, the latencies and the random numbers.</param>
/// <param name="Time">When all faults are healed.</param>
/// <param name="Plan">The faults that strike at a time.</param>
/// <param name="Aims">The faults that wait for a moment.</param>
/// <param name="Operations">What the clients ask until the healing.</param>
internal sealed record Storm(long Seed, TimeSpan Time, FaultPlan Plan, Seq<Aim> Aims, Seq<Errand> Operations)
{
    public const int MaxOperations = 100_000;

    /// <exception cref="JsonException">It is no storm.</exception>
    public static Storm Read(string json) => JsonSerializer.Deserialize<Storm>(json, FaultJson.Options) ?? throw new JsonException();

    public int CountFaults() => FaultSpans.FaultsOf(Plan).Count + Aims.Count;

    public string ToJson() => JsonSerializer.Serialize(this, FaultJson.Options);
}
