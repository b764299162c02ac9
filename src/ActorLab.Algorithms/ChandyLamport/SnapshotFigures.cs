using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>The newest snapshot: its markers, its cut, the transfers that cross the cut, and the sum.</summary>
internal static class SnapshotFigures
{
    private const int MaxCrossing = 4;
    private const int MaxOthers = 2;
    private const int MaxMarkers = 12;

    public static Illustration Of(long money) =>
        Of(money, message => (message as BankMessage.Transfer)?.Amount, message => (message as BankMessage.Marker)?.Snapshot);

    /// <param name="money">What the bank begins with.</param>
    /// <param name="amountOf">The money that a message carries; null for none.</param>
    /// <param name="markerOf">The snapshot that a message is a marker of; null for none.</param>
    public static Illustration Of(long money, Func<object, long?> amountOf, Func<object, SnapshotId?> markerOf) => new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Ring,
        NumberName = "snapshot",
        Groups = run => PastTheCut(run, NewestSnapshot(run, markerOf)),
        Arrows = run => RecordedInChannels(run, NewestSnapshot(run, markerOf)),
        Figures = run => [Cut(run, money, amountOf, markerOf)],
        Label = message => amountOf(message) is { } amount ? $"${amount}" : markerOf(message) is { } id ? $"marker {id}" : null,
    };

    private static SnapshotId? NewestSnapshot(RunSoFar run, Func<object, SnapshotId?> markerOf) =>
        run.Messages.Select(sent => markerOf(sent.Message)).Distinct().LastOrDefault(marker => marker is not null)
        ?? run.All<IHasAccount>().SelectMany(one => one.State.Account.Collected.Keys.Concat(one.State.Account.Parts.Keys))
            .Cast<SnapshotId?>().MaxBy(known => known!.Value.Number);

    /// <summary>The outline around the accounts that have recorded is the cut. It says what has been recorded so far.</summary>
    private static IEnumerable<ActorGroup> PastTheCut(RunSoFar run, SnapshotId? id)
    {
        if (id is { } newest && PartsOf(run, newest) is { IsEmpty: false } parts)
        {
            var whole = new GlobalSnapshot(newest, parts);
            var sum = $"the cut: ${whole.Total - whole.InFlight} + ${whole.InFlight} in channels";
            yield return new(new(sum, Ink.Purple), "account", [.. parts.Keys]);
        }
    }

    private static IEnumerable<Arrow> RecordedInChannels(RunSoFar run, SnapshotId? id) =>
        from part in id is { } newest ? PartsOf(run, newest) : default
        from channel in part.Value.Channels
        where !channel.Value.IsEmpty
        select new Arrow(channel.Key.Name, part.Key.Name, new Box($"recorded ${channel.Value.Sum()}", Ink.Orange));

    private static Timeline Cut(RunSoFar run, long money, Func<object, long?> amountOf, Func<object, SnapshotId?> markerOf)
    {
        var accounts = run.All<IHasAccount>();
        var id = NewestSnapshot(run, markerOf);
        var markers = run.Messages.Where(sent => id is not null && markerOf(sent.Message) == id).ToList();
        var cut = id is { } newest ? RecordingsOf(run, newest) : default;
        var parts = id is { } known ? PartsOf(run, known) : default;
        var transfers = run.Messages.Where(sent => amountOf(sent.Message) is not null).ToList();
        var end = markers.Max(sent => sent.ReceivedIn) ?? run.Turns.Count;
        List<PastMessage> shown =
        [
            .. markers.Where(sent => markers.Count <= MaxMarkers || cut.Values.Contains(sent.ReceivedIn ?? -1)),
            .. transfers.Where(Crosses).Take(MaxCrossing),
            .. transfers.Where(sent => !Crosses(sent) && sent.SentIn <= end).TakeLast(cut.IsEmpty ? MaxCrossing : MaxOthers),
        ];
        var places = shown.SelectMany(sent => new[] { sent.SentIn, sent.ReceivedIn }).OfType<int>().Concat(cut.Values);
        var spots = run.SpotsOf(places, place => cut.Values.Contains(place)
            ? new Box($"records ${parts.Find(run.Turns[place].Where.Node)?.State}", Ink.Purple)
            : "");
        var says = $"{Sum(id, parts, accounts.Count)} The bank began with ${money}. " + transfers.Count(Crosses) switch
        {
            _ when cut.Count < parts.Count => "The cut began too long ago to be drawn whole.",
            > MaxCrossing and var crossing => $"Only {MaxCrossing} of the {crossing} transfers that cross the cut are drawn.",
            _ when markers.Count > MaxMarkers => "Dashed arrows are markers. Only those that made a node record are drawn.",
            _ => markers.Count > 0 ? "Dashed arrows are markers." : "",
        };
        return new Timeline("The cut", says, [.. accounts.Select(one => one.Node.Name)], spots)
        {
            Cut = [.. cut.Values.Select(place => $"{place}")],
            Arrows = [.. shown.Select(sent => new Arrow($"{sent.SentIn}", sent.ReceivedIn?.ToString() ?? sent.To.Node.Name, BoxOf(sent)))],
        };

        bool IsBefore(Address role, int? place) => place < cut.FindOr(role.Node, int.MaxValue);

        bool Crosses(PastMessage sent) => cut.ContainsKey(sent.From.Node) && cut.ContainsKey(sent.To.Node)
            && IsBefore(sent.From, sent.SentIn) != IsBefore(sent.To, sent.ReceivedIn);

        Box BoxOf(PastMessage sent) => amountOf(sent.Message) switch
        {
            null => new Box(cut.Values.Contains(sent.ReceivedIn ?? -1) ? "marker" : "", Ink.Blue, IsDashed: true),
            var amount when !Crosses(sent) => new Box($"${amount}", Ink.Dim),
            var amount when IsBefore(sent.From, sent.SentIn) => new Box($"${amount} crosses", Ink.Orange),
            var amount => new Box($"${amount} crosses backwards", Ink.Bad),
        };
    }

    /// <summary>By node, the place of the turn in which it recorded its state.</summary>
    private static Map<NodeId, int> RecordingsOf(RunSoFar run, SnapshotId id)
    {
        var note = new Effect.Note(Account.NoteOf(id));
        return run.Turns.Index().Where(one => one.Item.Effects.Contains(note) || (Has(one.Item.After) && Lacks(one.Item.Before)))
            .DistinctBy(one => one.Item.Where.Node).ToMap(one => one.Item.Where.Node, one => one.Index);

        bool Has(object state) => state is IHasAccount own && own.Account.Parts.ContainsKey(id);

        bool Lacks(object? state) => state is not null && !Has(state);
    }

    /// <summary>A part is with its account, on its way to the collector, or collected.</summary>
    private static Map<NodeId, LocalSnapshot> PartsOf(RunSoFar run, SnapshotId id)
    {
        var parts = Map<NodeId, LocalSnapshot>.Empty;
        foreach (var (node, state) in run.All<IHasAccount>())
        {
            parts = parts.SetAll(state.Account.Collected.Find(id)?.Parts ?? default);
            if (state.Account.Parts.Find(id) is { } own)
            {
                parts = parts.Set(node, own);
            }
        }

        return parts.SetAll(
            from sent in run.Messages
            let recorded = sent.Message as BankMessage.Recorded
            where recorded?.Snapshot == id
            select KeyValuePair.Create(sent.From.Node, recorded.Part));
    }

    private static string Sum(SnapshotId? id, Map<NodeId, LocalSnapshot> parts, int accounts)
    {
        if (id is null)
        {
            return "Accounts send each other money. No snapshot has been taken.";
        }

        var whole = new GlobalSnapshot(id.Value, parts);
        var isComplete = parts.Count == accounts && parts.Values.All(part => part.IsComplete);
        return $"Snapshot {id}{(isComplete ? "" : ", so far")}: {string.Join(" + ", parts.Values.Select(part => $"${part.State}"))} in "
            + $"accounts + ${whole.InFlight} recorded in channels = ${whole.Total}.";
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        IHasAccount { Account: var account } when account.Parts.Values.OrderBy(part => !part.IsComplete).LastOrDefault() is { } part => new(
            ("balance", $"${account.Balance}"),
            ("recorded", new($"${part.State}", Ink.Purple)),
            ("in channels", new($"${part.Channels.Values.Sum(amounts => amounts.Sum())}", Ink.Purple)))
        {
            Face = new($"${account.Balance}", Ink.Purple),
        },
        IHasAccount { Account: var account } => new(("balance", $"${account.Balance}")) { Face = $"${account.Balance}" },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        IHasAccount { Account: var account } =>
        [
            $"has a balance of {account.Balance}",
            .. account.Parts.Where(part => part.Value.IsComplete).Select(part => $"has completed its part of {part.Key}"),
            .. account.Collected.Values.Select(snapshot => $"has {Counted.Of(snapshot.Parts.Count, "part")} of {snapshot.Id}"),
        ],
        _ => [],
    };
}
