using ActorLab.Core;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>What users may ask for, once for console, HTTP and workloads.</summary>
public static class PaxosOperations
{
    private const int MostBytes = 1_024;

    private static readonly OperationParameter Value = new("value", "the value", MostBytes);

    /// <summary>Where users ask proposers: nobody answers them.</summary>
    public static Seq<OperationKind> OfProposers { get; } =
    [
        new("propose", "asks for a value to be chosen", [Value with { Example = "v1" }], "proposer", given => new Propose(given["value"])),
    ];

    /// <summary>They build a <see cref="Wish"/>.</summary>
    public static Seq<OperationKind> OfClients { get; } =
    [
        new(
            "propose", "proposes a value and shows the one chosen, which never changes",
            [Value], Client.RoleName, given => new Wish(given["value"])),
        new(
            "chosen", "shows the chosen value, as far as this node's learner knows", [], Client.RoleName,
            _ => new Wish(null)),
    ];
}
