using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Quorum;
using ActorLab.Algorithms.Transactions;
using ActorLab.Algorithms.Web;
using ActorLab.Cluster.Crdt;
using ActorLab.Core;
using ActorLab.Core.Entities;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons on transactions, replicas and services.</summary>
internal static class StoreGoals
{
    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["two-phase-commit"] =
        [
            Roles("Money from nowhere", seen => Has(seen, "n2", Decision.Abort) && Has(seen, "n3", Decision.Commit)),
            Roles("A majority", seen => Tells(seen, Decision.Commit)),
            Roles("Count the votes again", seen => Tells(seen, Decision.Abort)
                && seen.Received<CommitMessage.Vote>().TakeWhile(vote => vote.Message.Yes).Count() == 2),
            Roles("Promised twice", seen => Bank(seen, "n2").Prepared.Values.Sum(promise => promise.Changes["a"]) < -10),
            Roles("A participant forgets", seen =>
                !seen.IsDown("n2") && Bank(seen, "n2") is { Prepared.IsEmpty: true, Decided.IsEmpty: true }),
            Roles("Why not just give up?", seen => Has(seen, "n2", Decision.Abort)),
            Roles("The coordinator forgets", seen => seen.Sent<CommitMessage.Decide>()
                .Any(letter => letter is { From: "n1", To: "n2", Message.Decision: Decision.Abort })),
            Roles("Write the decision first", seen => Has(seen, "n2", Decision.Commit)
                && seen.Since(then => then.Had(new FaultAction.Restart(new NodeId("n1")))
                    && !Has(then, "n2", Decision.Commit)) is not null),
            Roles("The coordinator dies", seen => seen.IsDown("n1") && !seen.UnderWay<CommitMessage.Decide>().Any()
                && !Bank(seen, "n2").Prepared.IsEmpty && !Bank(seen, "n3").Prepared.IsEmpty),
        ],
        ["acid"] =
        [
            Roles("Without a transaction", seen => Stored(seen, "alice") == "0" && Stored(seen, "zoe") == "20"),
            Roles("Isolation for readers", seen => seen.Operations.Exists(read => IsOf(read, "b") && Reads(read, "10"))),
            Roles("Durability", seen => seen.Since(then => then.IsDown("n1"))?.Operations.Exists(read => Reads(read, "11")) == true),
            Roles("Consistency", seen => Stored(seen, "alice") is ['-', ..]),
        ],
        ["atomicity"] =
        [
            Roles("The coordinator dies after deciding", seen => seen.Operations.Exists(read =>
                read is { HasFailed: true, Command: TxCommand.Run { Statements: [Statement.Read] } }), seen => seen.IsDown("n3")),
        ],
        ["mvcc"] =
        [
            Roles("A snapshot stands still", seen => seen.Since(then => Stored(then, "alice") == "11")?.Operations
                .Exists(read => IsOf(read, "a") && Reads(read, "10")) == true),
            Roles("A write from the past", seen => seen.Operations.Exists(write => IsOf(write, "a") && write.HasFailed)),
            Roles("Two doctors on call", seen => Stored(seen, "ann") == "off" && Stored(seen, "tom") == "off"),
            Roles("The same, but serializable", seen => seen.OneAfter(
                first => first.Command is TxCommand.Execute { Statement: Statement.Commit },
                (first, second) => second is { HasFailed: true, Command: TxCommand.Execute } && !second.Command.Equals(first.Command))),
        ],
        ["cap"] =
        [
            Roles("One reply is enough", seen => ReadsAfterWrite(seen, "v1", null)),
            Roles("Write to both", seen => ReadsAfterWrite(seen, "v1", "v1")),
            Roles("The network fails", seen => seen.HasTimerFired("n1") && !seen.Operations[0].IsOk && !seen.UnderWay<object>().Any()),
            Roles("Choose availability", seen => ReadsAfterWrite(seen, "green", "blue")),
            Roles("Choose consistency", seen => seen.Operations.Exists(read => read is { HasFailed: true, Node: "n3" })),
        ],
        ["pacelc"] =
        [
            Roles("Ask a majority", seen => seen.Operations.Exists(read => read.HasFailed)),
            Roles("What the fast read costs", seen => ReadsAfterWrite(seen, "green", "blue")),
        ],
        ["crdt"] =
        [
            Roles("First attempt: take what arrives", seen => Replicas(seen).Exists(one => Likes(one) < one.Known.Count)),
            Roles("Second attempt: add them up", seen => Replicas(seen).Exists(one => Likes(one) > one.Known.Count)),
            Roles("Entries", seen => Replicas(seen).TrueForAll(one => one.Known.Count == 2 && Likes(one) == 2)),
            Roles("A message is lost", seen =>
                seen.HasTimerFired("n1") && Likes(Replica(seen, "n2")) == 0 && !seen.UnderWay<object>().Any()),
            Roles("The item that comes back", seen =>
                seen.Since(then => !HasX(Replica(then, "n2"))) is not null && HasX(Replica(seen, "n2"))),
            Roles("Give each add a name", seen => !Replicas(seen).Exists(HasX)
                && seen.Since(then => then.HasTimerFired("n1") && HasX(Replica(then, "n1"))) is not null),
            Roles("Equal timestamps", seen => Replicas(seen) is [{ Known.Count: 2 } one, { Known.Count: 2 } other]
                && one.Replica.Register!.Value != other.Replica.Register!.Value),
        ],
        ["stateless-service"] =
        [
            Roles("A node dies", seen => seen.Since(then => !then.Now.Scene.Down.IsEmpty)?.Operations
                .Exists(request => request.Reply is WebReply { Retries: > 0 }) == true),
            Roles("An effect before its cause", seen => seen.SinceMove("clocks skew n2")?.Operations.Exists(request =>
                request is { Node: "n2", Reply: WebReply { Server.Name: not "n2" } }
                && seen.Moves.Exists(move => move.At >= request.Ended
                    && move.Line.StartsWith("log tail", StringComparison.Ordinal))) == true),
        ],
    };

    private static ParticipantDisk Bank(RolesSeen seen, string node) => seen.At<ParticipantState<ParticipantDisk>>(node).Disk;

    private static bool Has(RolesSeen seen, string node, Decision decision) => Bank(seen, node).Decided.Values.Contains(decision);

    private static bool Tells(RolesSeen seen, Decision decision) =>
        seen.Sent<CommitMessage.Decide>().Any(letter => letter.From == "n1" && letter.Message.Decision == decision);

    /// <summary>The latest value in the journal.</summary>
    private static string? Stored(RolesSeen seen, string key) => seen.At<JournalState<RangeDisk>>("n5").Disk.Rows.Values
        .SelectMany(row => row.Disk?.Versions.FindOr(key, []) ?? []).LastOrDefault()?.Value;

    private static bool IsOf(UsersOperation operation, string session) => (operation.Command as TxCommand.Execute)?.Session == session;

    private static bool Reads(UsersOperation read, string value) => read.Reply is TxReply { Rows: [var row] } && row.Value == value;

    private static bool ReadsAfterWrite(RolesSeen seen, string written, string? read) => seen.OneAfter(
        write => (write.Command as QuorumCommand)?.Value == written,
        (_, later) => later.Reply is QuorumReply { IsWrite: false } reply && reply.Copy.Value == read);

    private static List<GossiperDisk> Replicas(RolesSeen seen) => seen.All<GossiperState>().ConvertAll(state => state.Disk);

    private static GossiperDisk Replica(RolesSeen seen, string node) => seen.At<GossiperState>(node).Disk;

    private static long Likes(GossiperDisk replica) => replica.Replica.Grows.Values.Sum();

    private static bool HasX(GossiperDisk replica) => replica.Replica.Set.Dots.ContainsKey("x");
}
