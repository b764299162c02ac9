using ActorLab.Core;

namespace ActorLab.Cluster.Crdt;

/// <summary>
/// Declares the playground's commands for roles that stand in for Akka's own actors. It is outside their folder because a saved spec
/// compiles a reader's copy of that folder against the public API, which lacks these members.
/// </summary>
internal static class StandIn
{
    public static Scenario WithSimulated(this Scenario scenario, Seq<OperationKind> operations) =>
        scenario with { SimulatedOperations = operations };

    public static OperationKind Showing(this OperationKind kind, Func<object, string> valueIn, Func<Map<string, string>, bool> onlyReads) =>
        kind with { ValueIn = valueIn, OnlyReads = onlyReads };

    public static OperationParameter Positional(this OperationParameter parameter) => parameter with { IsPositional = true };

    public static OperationParameter OneOf(this OperationParameter parameter, Seq<string> choices) => parameter with { Choices = choices };

    public static OperationParameter NotEmpty(this OperationParameter parameter) => parameter with { RefusesEmpty = true };
}
