using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>What happens to a protocol in a trial. Addresses of the comparison contain these names.</summary>
internal enum TrialFault
{
    None,

    /// <summary>The first node dies once its proposal has reached all others.</summary>
    Leader,

    /// <summary>The last node dies at the start.</summary>
    Other,

    /// <summary>The first half of the nodes, rounded down, is cut off.</summary>
    Partition,

    Liar,

    /// <summary>There is one node fewer than it needs. Unless one of them lies, the last one dies at the start.</summary>
    Fewer,
}

/// <summary>What the theory says of a protocol under a fault.</summary>
/// <param name="Claim">The worst outcome that the runs should show. The site is not made if the runs give another.</param>
/// <param name="Why">The reason, as a sentence.</param>
/// <param name="Scenario">Replaces the protocol's own.</param>
/// <param name="Values">Parameters besides the protocol's own.</param>
/// <param name="Liar">The node that lies, where the stage does not mark it.</param>
internal sealed record TrialPlan(TrialOutcome Claim, string Why, string? Scenario, Dictionary<string, int>? Values, string? Liar);

/// <summary>A row of the comparison, as <c>protocols.json</c> has it.</summary>
internal sealed record Protocol(
    string Name, string Title, string Lesson, string AgreesOn, string Survives, string Needs, JsonObject Setup,
    Dictionary<TrialFault, TrialPlan> Trials)
{
    /// <summary>Timed moves, of which the last asks for the decision that is measured. Some protocols start by themselves.</summary>
    public string[] Requests { get; init; } = [];

    /// <summary>The name of the message with which the first node proposes.</summary>
    public required string Proposal { get; init; }

    /// <summary>The name of the answer to it. A partition begins when the first node has <see cref="Answers"/> of them.</summary>
    public string? Answer { get; init; }

    public int Answers { get; init; }

    /// <summary>Whether the first node only gives an order.</summary>
    public bool OnlyOthersDecide { get; init; }

    public static List<Protocol> ReadAll(string json) => JsonSerializer.Deserialize<List<Protocol>>(json, Format)!;

    private static JsonSerializerOptions Format { get; } =
        new(JsonSerializerDefaults.Web) { Converters = { new System.Text.Json.Serialization.JsonStringEnumConverter() } };

    public Setup SetupFor(TrialFault fault, long seed)
    {
        var usual = Playground.Setup.Read(Setup);
        var plan = Trials[fault];
        foreach (var (name, value) in plan.Values ?? [])
        {
            usual.Values[name] = value;
        }

        return usual with { Name = plan.Scenario ?? usual.Name, Seed = seed, Users = Users.None };
    }
}
