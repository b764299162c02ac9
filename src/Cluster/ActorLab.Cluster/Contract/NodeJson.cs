using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace ActorLab.Cluster;

/// <summary>How control ports write JSON: camel case, enums by name.</summary>
public static class NodeJson
{
    public static readonly JsonSerializerOptions Options = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    /// <summary>For requests, whose size the control port bounds: only what JSON itself demands is escaped.</summary>
    public static readonly JsonSerializerOptions RequestOptions = new(Options)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };
}

/// <summary>What of a fault plan nodes obey, as JSON: <c>{"version": 3, "cuts": ["n1>n2"]}</c>.</summary>
public sealed record FaultPlanJson(long Version, IReadOnlyList<string> Cuts)
{
    /// <summary>More than a list of people may have: a plan that is played has some beside them.</summary>
    public const int MostRules = 4 * LinkRule.MostRules;

    /// <summary>As in the file of a plan; null for none.</summary>
    public JsonElement? Messages { get; init; }

    /// <inheritdoc cref="Messages" />
    public JsonElement? Links { get; init; }

    /// <summary>A <see cref="ClockPlan"/>; null if nobody has set the clocks.</summary>
    public JsonElement? Clocks { get; init; }

    public static FaultPlanJson Of(FaultPlan plan) => new(plan.Version, [.. plan.Cuts.Select(cut => cut.ToString())])
    {
        Messages = plan.Messages.IsEmpty ? null : JsonSerializer.SerializeToElement(plan.Messages, FaultJson.Options),
        Links = plan.Links.IsEmpty ? null : JsonSerializer.SerializeToElement(plan.Links, FaultJson.Options),
        Clocks = plan.Clocks == ClockPlan.None ? null : JsonSerializer.SerializeToElement(plan.Clocks, FaultJson.Options),
    };

    /// <exception cref="FormatException">A cut is not written as <c>n1>n2</c>, or rules make no sense.</exception>
    public FaultPlan ToPlan()
    {
        var plan = new FaultPlan(Version, (Cuts ?? []).Select(Link.Parse).ToSet())
        {
            Messages = Read<Seq<LinkFaults>>(Messages, "messages"),
            Links = Read<Seq<LinkRule>>(Links, "links"),
            Clocks = Read<ClockPlan>(Clocks, "clocks") ?? ClockPlan.None,
        };
        return plan.Links.Count > MostRules
                ? throw new FormatException($"The plan has {plan.Links.Count} rules for links; at most {MostRules} are allowed.")
            : MistakeOf(plan) is { } mistake ? throw new FormatException($"The fault plan is invalid: {mistake}")
            : plan;
    }

    private static string? MistakeOf(FaultPlan plan) => FaultJson.Mistake(plan with { Links = [] })
        ?? (plan.Clocks.Bound < TimeSpan.Zero ? "the bound of the clocks is negative." : null)
        ?? plan.Links.Select(rule => rule.Mistake() is { } mistake ? $"{rule.Id}: {mistake}" : null).FirstOrDefault(mistake => mistake is not null);

    private static T? Read<T>(JsonElement? part, string name)
    {
        try
        {
            return part is { ValueKind: not JsonValueKind.Null } given ? given.Deserialize<T>(FaultJson.Options) : default;
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            throw new FormatException($"{name} of the fault plan cannot be read: {JsonShape.Sentence(error)}");
        }
    }
}
