using ActorLab.Algorithms.PrimaryBackup;
using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.Register;
using ActorLab.Algorithms.Spanner;
using static ActorLab.Tests.Playground.Goals.GoalStatement;
using ReplicaState = ActorLab.Algorithms.Spanner.ReplicaState;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on ways to keep several copies of data.</summary>
internal static class ReplicationGoals
{
    private const string Milk = """["milk"]""";

    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["primary-backup"] =
        [
            Roles("The link fails", seen => seen.All<PairState>().Count(server => server.IsPrimary) == 2),
        ],
        ["chain-replication"] =
        [
            Roles("Reading anywhere", seen => seen.Operations.Exists(read => read.Reply is Contents { Value: null }),
                seen => seen.AllTurns.Any(turn => turn.Received is RegisterMessage.Reply { Number: 1, Contents.Value: "v1" })),
        ],
        ["sessions"] =
        [
            Roles("Going back in time", seen =>
                seen.OneAfter(read => read.Reply is QuorumReply { Copy.Value: "green" }, (_, later) => later.HasFailed)),
        ],
        ["spanner"] =
        [
            Roles("A coordinator dies", seen => CommitsWithout(seen, FirstLeaderOfG1(seen))),
            Roles("A replica that is cut off", seen => seen.Operations.Where(read => read.Node == "n3")
                .SkipWhile(read => read.IsOk).Any(read => read.IsOk)),
        ],
        ["replicator"] =
        [
            OnAkka("An add meets a remove", seen => seen.Since(then => CartOfN1(then) == "[]") is { } emptied
                && CartOfN1(seen) == Milk && emptied.HasPrinted(Milk)),
        ],
    };

    private static string FirstLeaderOfG1(RolesSeen seen) => seen.Start.Scene.States
        .Single(role => role is { Address.Role: "g1", State: ReplicaState { Leader: not null } }).Address.Node.Name;

    /// <summary>Whether a node is down, and was also down when some transfer committed.</summary>
    private static bool CommitsWithout(RolesSeen seen, string node) => seen.IsDown(node) && seen.Operations.Exists(transfer =>
        transfer.Reply is SpannerReply { CommittedAt: > 0 } && (seen with { Now = seen.Now.Path()[transfer.Ended] }).IsDown(node));

    private static string? CartOfN1(AkkaSeen seen) => seen.Values("cart").FirstOrDefault(cart => cart.Node == "n1")?.Text;
}
