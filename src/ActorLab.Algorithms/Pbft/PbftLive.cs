using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>PBFT on the live page: the logs, and how far the newest batch has come through the three phases.</summary>
internal static class PbftLive
{
    public static LiveForm Form { get; } = KvLive.Form with
    {
        Legend = "Each box of a log is a sequence number and shows how its batch's digest begins; ∅ is the null request. "
            + "Colours are views. Dashed means not yet. Use betray to make a traitor.",
        Rows = state => state is ReplicaState replica ? [PhasesOf(replica), LogOf(replica)] : [],
        Caption = state => state is ReplicaState replica ? PbftOnCluster.RoleOf(replica) : null,
        Setting = lab => SettingOf(PbftOnCluster.GroupOf(lab)),
        Collects = (state, lab) => state is ReplicaState replica ? TallyOf(replica, PbftOnCluster.GroupOf(lab)) : null,
        Why = PbftWhy.Of,
        Explain = PbftProperties.Explain,
        JudgesFrom = _ => true, // the properties compare only what they see
    };

    private static Cell SettingOf(PbftGroup group) => (group.Nodes.Count, group.F) switch
    {
        (var n, 0) => Cell.Warn($"{Counted.Of(n, "replica")} with f = 0 tolerate no traitor: one traitor takes 3f + 1 = 4 replicas."),
        var (n, f) when n <= 3 * f => Cell.Warn($"{n} replicas are too few for f = {f}, which takes 3f + 1 = {(3 * f) + 1}."),
        var (n, f) => $"{n} replicas tolerate {Counted.Of(f, "traitor")}. Prepare and commit each take a quorum of {group.Quorum}.",
    };

    /// <summary>The pre-prepare stands for the primary's prepare.</summary>
    private static LiveTally? TallyOf(ReplicaState replica, PbftGroup group)
    {
        if (!replica.IsActive)
        {
            return new("view changes", replica.ViewChanges.Values.Count(change => change.View == replica.View), group.Quorum);
        }

        if (replica.AcceptedAt(replica.Executed + 1) is not { } open)
        {
            return null;
        }

        var votes = replica.Votes.Find(open.Number).Values.Where(vote => Proofs.Match(vote, open)).ToList();
        return replica.IsPrepared(open.Number)
            ? new("commits", 1 + votes.OfType<Commit>().Count(), group.Quorum)
            : new("prepares", (replica.IsPrimary ? 1 : 2) + votes.OfType<Prepare>().Count(), group.Quorum);
    }

    private static StateRow PhasesOf(ReplicaState replica)
    {
        var number = replica.AcceptedAt(replica.Executed + 1) is null ? replica.Executed : replica.Executed + 1;
        var reached = number == 0 ? 0 : number == replica.Executed || replica.IsCommitted(number) ? 3 : replica.IsPrepared(number) ? 2 : 1;
        return new StateRow(
            "the three phases",
            [.. Seq.Of("pre-prepared", "prepared", "committed").Select((phase, i) => new StateCell(phase, i + 1, IsPending: i >= reached))])
        {
            Note = number == 0 ? null : $"number {number}",
        };
    }

    private static StateRow LogOf(ReplicaState replica)
    {
        var first = replica.Recent is [var oldest, ..] ? oldest.Number : replica.Executed + 1;
        var row = StateRow.Tail("log", first, Math.Max(replica.Executed, replica.Disk.Log.Keys.LastOrDefault()), number =>
            replica.Recent.FirstOrDefault(one => one.Number == number) is { } done
                ? new StateCell(
                    Brief(done.Digest), done.View, Detail: $"{Counted.Of(done.Requests, "request")}, committed in view {done.View}")
                {
                    Label = $"{NameOf(done.Digest)}\nexecuted",
                }
            : replica.SlotAt(number).Accepted is { } open
                ? new StateCell(Brief(open.Digest), open.View, IsPending: true, replica.IsPrepared(number) ? "prepared" : "pre-prepared")
                {
                    Label = $"{NameOf(open.Digest)}\nproposed",
                }
            : new StateCell("", IsPending: true) { Label = "?" });
        return row with { Note = $"view {replica.View}, checkpoint {replica.Low}" };
    }

    private static string NameOf(string digest) => digest == PbftKeys.NullDigest ? "nothing" : $"batch {Brief(digest)}";

    public static string Brief(string digest) => digest == PbftKeys.NullDigest ? "∅" : digest[..2];
}
