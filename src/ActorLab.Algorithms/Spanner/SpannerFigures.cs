using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Raft;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Spanner.SpannerMessage;

namespace ActorLab.Algorithms.Spanner;

/// <summary>The groups on their nodes, and the way of a transaction through their logs.</summary>
internal static class SpannerFigures
{
    private const int MaxListed = 2;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        Roles = ["gateway"],
        Groups = Ranges,
        Arrows = Transactions,
        Figures = run => [Groups(run), Commit(run)],
        Label = LabelOf,
        IsPlumbing = message => message is FindLeader or Ticket or ChooseTimestamp or RaftMessage.Persisted
            or RaftMessage.AppendEntries { Entries.IsEmpty: true } or Mail { Message: TxMessage.Poll or TxMessage.Oldest },
    };

    public static Highlight? HighlightOf(Happening turn) => turn switch
    {
        { Before: ReplicaState { Leader: null }, After: ReplicaState { Leader: not null } } =>
            Highlight.Election($"leads {turn.Where.Role}"),
        _ when turn.Sent<Answer>() is { Reply: { CommittedAt: > 0 } reply } => Highlight.Decision($"commits {reply.Transaction}"),
        _ => null,
    };

    public static string? LabelOf(object message) => message switch
    {
        SpannerCommand => $"{message}",
        SpannerReply reply => $"{string.Join(", ", reply.Rows.Take(MaxListed))} {(reply.Rows.IsEmpty ? reply.Summary : "")}".Trim(),
        FindLeader => "who leads?",
        Ticket ticket => $"I lead term {ticket.Term}",
        Execute execute => $"{execute.Command}",
        Manage manage => $"{manage.Command}",
        Answer answer => answer.Reply?.Summary ?? "refused",
        Mail { Message: TxMessage.Request request } => $"{request.Statement}",
        Mail { Message: TxMessage.Written written } => $"locked {written.Row.Key}",
        Mail { Message: TxMessage.Voted } => "Yes",
        Mail { Message: TxMessage.Blocked } => "wait",
        Mail { Message: TxMessage.PhaseTwo(CommitMessage.Decide decide, _) } => $"{decide.Decision} {decide.Transaction}",
        Mail { Message: TxMessage.PhaseTwo(var said, _) } => said.GetType().Name,
        Mail mail => mail.Message.GetType().Name,
        OfferKeys offer => $"take keys from {offer.Key}?",
        TakeKeys keys => $"take keys from {keys.Key}",
        ReadAt read => $"read {read.Keys} at {ClockText.Moment(read.At)}",
        Found found => found.Rows.IsEmpty ? "no keys" : string.Join(", ", found.Rows.Take(MaxListed)),
        AdvanceSafeTime advance => $"make {ClockText.Moment(advance.To)} safe",
        _ => RaftFigures.Illustration.Label(message),
    };

    private static Grid Groups(RunSoFar run)
    {
        // Each node has a replica of every group, in the order of their names.
        var nodes = run.All<ReplicaState>().GroupBy(one => one.Node, one => one.State).ToList();
        var rows = Enumerable.Range(0, nodes.Select(node => node.Count()).DefaultIfEmpty().Min())
            .Select(place => RowOf(run, Layout.NameOf(place), [.. nodes.Select(node => (node.Key, node.ElementAt(place)))]));
        return new Grid(
            "Groups",
            "Each range of keys has its own Raft group. Locks, votes and decisions are entries of its log, "
            + "so a new leader carries on with them.",
            [["", .. nodes.Select(node => new Box(run.NameOf(node.Key))), "in the log"], .. rows]);
    }

    private static Seq<Box> RowOf(RunSoFar run, string group, List<(NodeId Node, ReplicaState State)> replicas)
    {
        var furthest = replicas.MaxBy(one => one.State.Raft.CommitIndex).State;
        var tablet = furthest.Leader?.Tablet?.Replicated ?? TabletPages.HeadIn(furthest.Raft.Machine);
        var keys = tablet is null ? "" : tablet.Map.KeysOf(group) is { } own ? $"\nkeys {own}" : "\nspare";
        return [$"{group}{keys}", .. replicas.Select(one => BoxOf(one.Node, one.State)), tablet is null ? "" : OpenIn(tablet)];

        Box BoxOf(NodeId node, ReplicaState replica)
        {
            var entries = $"\nlog to {replica.Raft.Log.LastIndex}";
            return !Configurations.Includes(furthest.Raft, node) ? ""
                : !run.IsUp(node) ? new Box($"down{entries}", Ink.Dim, IsDashed: true)
                : replica.Leader is { } leader ? new Box($"leads term {leader.Term}{entries}", Ink.Purple)
                : new Box($"{(furthest.Raft.Voters.Contains(node) ? "follows" : "joins")}{entries}", Ink.Blue);
        }
    }

    private static Box OpenIn(Tablet tablet)
    {
        string[] lines =
        [
            .. tablet.Range.Locks.Keys.Take(MaxListed).Select(key => $"lock on {SafeText.Shorten(key, 12)}"),
            .. tablet.Range.Prepared.Keys.Take(1).Select(id => $"Yes to {id}"),
            .. tablet.Coordinator.Stamps.Keys.Take(1).Select(id => $"Commit {id}"),
            .. tablet.Split is { } split ? [$"frozen from {SafeText.Shorten(split.Key, 12)}"] : Array.Empty<string>(),
        ];
        return lines.Length == 0 ? new Box("nothing open", Ink.Dim) : new Box(string.Join('\n', lines), Ink.Warn);
    }

    private static Timeline Commit(RunSoFar run)
    {
        var entries = run.Turns.SelectMany(EntriesIn).ToList();
        var last = entries.LastOrDefault(entry => entry.Group != entry.Transaction.Coordinator.Name)?.Transaction;
        var shown = entries.Where(entry => entry.Transaction == last).DistinctBy(entry => (entry.Group, entry.Text)).ToList();
        if (last is null)
        {
            return new Timeline("A commit", "No transaction has spanned two groups lately.", [], []);
        }

        var spots =
            shown.Select((entry, i) => new Spot($"{i}", entry.Group, i, new Box($"{entry.Text}\nleader {entry.Leader}", entry.Ink)));
        return new Timeline(
            "A commit",
            $"Transaction {last}, which {last.Value.Coordinator} coordinates. Each dot is an entry that a majority of its group "
            + "has stored. Only then does the group tell the other one.",
            [.. shown.Select(entry => entry.Group).Distinct().Order(StringComparer.Ordinal)], [.. spots])
        {
            Arrows =
            [
                .. from i in Enumerable.Range(1, shown.Count - 1)
                   where shown[i].Group != shown[i - 1].Group
                   select new Arrow($"{i - 1}", $"{i}", ""),
            ],
        };
    }

    /// <summary>What the entry that a turn committed says of each transaction.</summary>
    private static IEnumerable<Entry> EntriesIn(Happening turn)
    {
        if (turn.Before is not ReplicaState { Leader.Tablet.Replicated: var old }
            || turn.After is not ReplicaState { Leader.Tablet.Replicated: var now } || ReferenceEquals(old, now))
        {
            return [];
        }

        var locks = now.Range.Locks.Where(held => old.Range.Locks.Find(held.Key) != held.Value)
            .Select(held => Of(held.Value.Holder, $"locks {SafeText.Shorten(held.Key, 12)}", Ink.Plain));
        var votes = now.Range.Prepared.Keys.Where(id => !old.Range.Prepared.ContainsKey(id)).Select(id => Of(id, "votes Yes", Ink.Warn));
        var decisions = now.Coordinator.Stamps.Keys.Where(id => !old.Coordinator.Stamps.ContainsKey(id)).ToList();
        var ends = now.Range.Decided.Where(end => !old.Range.Decided.ContainsKey(end.Key) && !decisions.Contains(end.Key))
            .Select(end => end.Value == Decision.Commit ? Of(end.Key, "commits", Ink.Purple) : Of(end.Key, "aborts", Ink.Pink));
        return [.. locks, .. votes, .. decisions.Select(id => Of(id, "decides Commit", Ink.Purple)), .. ends];

        Entry Of(TransactionId id, string text, Ink ink) => new(id, turn.Where.Role, turn.Where.Node, text, ink);
    }

    private sealed record Entry(TransactionId Transaction, string Group, NodeId Leader, string Text, Ink Ink);

    private static ActorCard? CardOf(object state) => state switch
    {
        ReplicaState { Raft: var raft } replica => RaftFigures.Illustration.Card(raft)! with
        {
            Fields = [("committed", $"{raft.CommitIndex}")],
            Row = null,
            Face = replica.Leader?.Tablet is { } tablet ? FaceOf(tablet.Replicated, tablet.State) : "",
        },
        GatewayState => new() { Shape = ActorShape.Square },
        _ => null,
    };

    /// <summary>The furthest that an open transaction has come in this group. Only its commit wait is not in the log.</summary>
    private static Box FaceOf(Tablet tablet, TabletState? running) => tablet switch
    {
        _ when running?.Coordinator.Sessions.Values.Any(IsInCommitWait) == true => new Box("commit wait", Ink.Purple, IsDashed: true),
        { Coordinator.Stamps.IsEmpty: false } => new Box("Commit", Ink.Purple),
        { Range.Prepared.IsEmpty: false } => new Box("voted Yes", Ink.Warn),
        { Range.Locks: { IsEmpty: false } locks } => new Box($"locks {SafeText.Shorten(locks.Keys.First(), 6)}", Ink.Warn, IsDashed: true),
        _ => "",
    };

    private static bool IsInCommitWait(Session session) => session is { Stamps: not null, Call.Parts.IsEmpty: true };

    /// <summary>From the leader of the group that coordinates a transaction to the leader of each other group that has its locks.</summary>
    private static IEnumerable<Arrow> Transactions(RunSoFar run)
    {
        var leaders = (
            from replicas in run.All<ReplicaState>().GroupBy(one => one.Node, one => one.State)
            where run.IsUp(replicas.Key)
            from replica in replicas.Select((state, place) => (Group: Layout.NameOf(place), state.Leader))
            where replica.Leader?.Tablet is not null
            orderby replica.Leader!.Term descending
            select (replica.Group, Address: $"{replicas.Key}/{replica.Group}", replica.Leader!.Tablet!.Replicated))
            .DistinctBy(leader => leader.Group).ToList();
        return from participant in leaders
               from transaction in participant.Replicated.Range.Locks.Values.Select(held => held.Holder).Distinct()
               from coordinator in leaders
               where coordinator.Group == transaction.Coordinator.Name && coordinator.Group != participant.Group
               select new Arrow(coordinator.Address, participant.Address, new Box("one transaction", Ink.Warn));
    }

    /// <summary>The replicas of each group, with the keys that its leader's map gives it.</summary>
    private static IEnumerable<ActorGroup> Ranges(RunSoFar run)
    {
        var nodes = run.All<ReplicaState>().GroupBy(one => one.Node, one => one.State).ToList();
        for (var place = 0; place < nodes.Select(node => node.Count()).DefaultIfEmpty().Min(); place++)
        {
            var group = Layout.NameOf(place);
            var leader = nodes.Select(node => node.ElementAt(place).Leader).MaxBy(known => known?.Term);
            if (leader?.Tablet?.Replicated.Map.KeysOf(group) is { } keys)
            {
                yield return new(new($"keys {keys}", Ink.Dim), group, [.. nodes.Select(node => node.Key)]);
            }
        }
    }

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ReplicaState { Leader.Tablet.State: { } tablet } replica =>
            [.. TxFigures.Illustration.Facts!(tablet.Range), .. RaftFigures.Illustration.Facts!(replica.Raft)],
        ReplicaState replica => RaftFigures.Illustration.Facts!(replica.Raft),
        _ => [],
    };
}
