using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.AtomicCommit.CommitMessage;

namespace ActorLab.Algorithms.AtomicCommit;

/// <summary>One transaction: the votes, the decision, and who is in doubt.</summary>
internal static class CommitFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Columns,
        Figures = Draw,
        Label = message => message is VoteRequest<Map<string, long>> request
            ? $"VoteRequest: {request.Changes.Values.Sum():+0;-0}"
            : SaidIn(message)?.Text,
    };

    /// <summary>The oldest transaction in doubt, or else the newest.</summary>
    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var participants = run.All<ParticipantState>();
        var newest = run.Messages.Select(sent => sent.Message).OfType<VoteRequest<Map<string, long>>>().TakeLast(1)
            .Select(request => KeyValuePair.Create(request.Transaction, request.Participants));
        return participants.SelectMany(one => one.State.Log.InDoubt).OrderBy(one => one.Key).Concat(newest).Take(1)
            .Select(one => Of(run, one.Key, [.. participants.Where(participant => one.Value.Contains(participant.Node))]))
            .DefaultIfEmpty(new Graph("Who is in doubt", "No transaction has begun.", []));
    }

    private static Graph Of(RunSoFar run, TransactionId id, List<(NodeId Node, ParticipantState State)> participants)
    {
        var coordinator = CommitPlaces.CoordinatorOf(id);
        var said = run.Messages.Where(sent => sent.Message is not (Acknowledge or DecisionRequest) && SaidIn(sent.Message)?.About == id)
            .ToList();
        var inDoubt = participants.Where(one => one.State.Log.IsInDoubt(id)).Select(one => one.Node).ToList();
        var says = inDoubt.Count == 0 ? "Nobody is in doubt."
            : $"In doubt: {string.Join(", ", inDoubt)}. After a Yes, a participant may neither commit nor abort until it is told.";

        // In a ring, no label lies on the arrows of another participant, and the arrows between participants cross no box.
        Seq<Vertex> vertices =
        [
            new($"{coordinator}", CoordinatorOf(run, id, said)),
            .. participants.Select(one =>
                new Vertex($"{CommitPlaces.ParticipantOn(one.Node)}", BoxOf($"participant {run.NameOf(one.Node)}", one.State.Log, id))),
        ];
        var arrows = from sent in said
                     group sent by (sent.From, sent.To) into link
                     let last = link.Last().Message
                     let hasArrived = link.Any(sent => sent.ReceivedIn is not null && sent.Message.Equals(last))
                     let text = SaidIn(last)!.Value.Text + (hasArrived ? "" : "\nnot received")
                     select new Arrow($"{link.Key.From}", $"{link.Key.To}", new Box(text, IsDashed: !hasArrived));
        return new Graph("Who is in doubt", $"Transaction {id}. {says}", vertices) { Arrows = [.. arrows] };
    }

    private static Box CoordinatorOf(RunSoFar run, TransactionId id, List<PastMessage> said)
    {
        var name = $"coordinator {run.NameOf(id.Coordinator)}";
        var state = run.All<CoordinatorState>().FirstOrDefault(one => one.Node == id.Coordinator).State;
        var told = said.Where(sent => sent.From == CommitPlaces.CoordinatorOf(id)).Select(sent => sent.Message).OfType<Decide>();
        return state?.Open.Find(id) is { } voting ? $"{name}\nhas received {voting.Yes.Count} of\n{voting.Participants.Count} Yes votes"
            : state?.Disk.Committed.ContainsKey(id) == true ? BoxOf(name, Decision.Commit)
            : told.LastOrDefault() is { } decide ? BoxOf(name, decide.Decision)
            : $"{name}\nhas no record of it";
    }

    private static Box BoxOf(string name, IParticipantLog log, TransactionId id) =>
        log.IsInDoubt(id) ? new Box($"{name}\nIN DOUBT", Ink.Warn, IsDashed: true)
        : log.Decided.TryGetValue(id, out var decision) ? BoxOf(name, decision)
        : $"{name}\n{(log.IsOver(id) ? "is done with it" : "has not voted")}";

    private static Box BoxOf(string name, Decision decision) =>
        decision == Decision.Commit ? new Box($"{name}\ncommitted", Ink.Blue) : new Box($"{name}\naborted", Ink.Pink);

    private static (TransactionId About, string Text)? SaidIn(object message) => message switch
    {
        VoteRequest<Map<string, long>> request => (request.Transaction, "vote?"),
        Vote vote => (vote.Transaction, vote.Yes ? "Yes" : "No"),
        Decide decide => (decide.Transaction, $"{decide.Decision}"),
        DecisionRequest ask => (ask.Transaction, "decision?"),
        Acknowledge done => (done.Transaction, "ack"),
        _ => null,
    };

    private static ActorCard? CardOf(object state) => state switch
    {
        CoordinatorState coordinator => WithoutEmptyFields(
            ("voting", string.Join(", ", coordinator.Open.Keys)),
            ("commits", string.Join(", ", coordinator.Disk.Committed.Keys))) with
        {
            Shape = ActorShape.Square,
        },
        ParticipantState { Log: var log } => WithoutEmptyFields(
        [
            .. state is ParticipantState<ParticipantDisk> bank ? MoneyOf(bank.Disk) : [],
            ("in doubt", string.Join(", ", log.InDoubt.Select(open => open.Key))),
            .. log.Decided.TakeLast(1).Select(last => ("decided", $"{last.Value} {last.Key}")),
        ]) with
        {
            Face = log.InDoubt.Any() ? new Box("in doubt", Ink.Warn, IsDashed: true)
                : log.Decided.TakeLast(1).Select(last => FaceOf(last.Value)).FirstOrDefault() ?? "",
        },
        _ => null,
    };

    private static Box FaceOf(Decision decision) => new($"{decision}", decision == Decision.Commit ? Ink.Blue : Ink.Pink);

    /// <summary>The sums over a participant's accounts.</summary>
    private static Seq<(string, string)> MoneyOf(ParticipantDisk disk) =>
    [
        (disk.Balances.Count == 1 ? "balance" : "total", $"{disk.Balances.Values.Sum()}"),
        ("on hold", disk.Balances.Keys.Sum(disk.HeldOf) is var held and > 0 ? $"{held}" : ""),
    ];

    private static ActorCard WithoutEmptyFields(params Seq<(string Name, string Text)> fields) =>
        new(fields.Where(field => field.Text != "").Select(field => (field.Name, new Box(field.Text))).ToSeq());

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        CoordinatorState coordinator =>
        [
            .. coordinator.Open.Keys.Select(id => $"collects votes on {id}"),
            .. coordinator.Disk.Committed.Select(commit => $"waits for {string.Join(", ", commit.Value)} to acknowledge {commit.Key}"),
        ],
        _ => [],
    };
}
