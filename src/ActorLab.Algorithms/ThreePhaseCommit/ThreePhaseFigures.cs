using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>The way of each site through the states of Skeen's automaton, for the transaction of the last message.</summary>
internal static class ThreePhaseFigures
{
    private static readonly (char State, string Name, Ink Ink)[] States =
        [('w', "waits", Ink.Warn), ('p', "prepared", Ink.Blue), ('c', "committed", Ink.Purple), ('a', "aborted", Ink.Pink)];

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = Draw,
        Label = message => message switch
        {
            SiteMessage.VoteRequest => "vote?",
            SiteMessage.Vote vote => vote.Objection is null ? "Yes" : "No",
            SiteMessage.Decide decide => $"{decide.Decision}",
            SiteMessage => MessageNames.Of(message),
            _ => null,
        },
    };

    private static IEnumerable<Figure> Draw(RunSoFar run)
    {
        var said = run.Messages.Select(sent => sent.Message).OfType<SiteMessage>().ToList();
        if (said.OfType<SiteMessage.VoteRequest>().LastOrDefault(request => request.Id == said[^1].Id) is not var (id, work, _))
        {
            return [];
        }

        var rows = from site in run.All<SiteState>()
                   where work.Participants.Contains(site.Node) || site.Node == id.Coordinator
                   let own = run.Turns.Where(turn => turn.Where.Node == site.Node && turn.After is SiteState).ToList()
                   select Seq.Of<Box>(
                   [
                       run.NameOf(site.Node) + (site.Node == id.Coordinator ? "\ncoordinator" : ""),
                       .. States.Select(state => Entering(own, id, state.State) is { } turn ? new Box(CauseOf(turn), state.Ink) : ""),
                   ]);
        return
        [
            new Grid(
                "Phases", $"Transaction {id}: what brought each site into each state. Sites that lose their coordinator decide by "
                + "themselves: commit if their new leader is prepared, and else abort.",
                [["", .. States.Select(state => new Box($"{state.State}: {state.Name}"))], .. rows]),
        ];
    }

    /// <summary>A site that has forgotten a commit looks like one that aborted, so nothing counts after a commit.</summary>
    private static Happening? Entering(List<Happening> turns, TransactionId id, char state) => turns
        .TakeWhile(turn => (turn.Before as SiteState)?.Disk.StateOf(id) != 'c')
        .FirstOrDefault(turn => ((SiteState)turn.After).Disk.StateOf(id) == state);

    private static string CauseOf(Happening turn) => turn.Input switch
    {
        Input.Deliver { Message: SiteMessage.Vote { Objection: null } } => "the last Yes",
        Input.Deliver { Message: SiteMessage.Ack } => "the last Ack,\nas the leader",
        Input.Deliver { Message: SiteMessage said } letter => $"{Illustration.Label(said)}\nfrom {letter.Sender.Node}",
        Input.Expire => "its timeout",
        Input.Boot => "its restart",
        _ => "the request",
    };

    private static ActorCard? CardOf(object state) => state switch
    {
        SiteState { Disk: var disk } site => new(
            ("undecided", Cards.List(disk.Open.Keys)),
            ("prepared", Cards.List(disk.Prepared)),
            ("waits for", Cards.List(site.Rounds.Values.SelectMany(round => round.Missing).Distinct())))
        {
            Face = disk switch
            {
                { Open.IsEmpty: true } => new Box(""),
                _ when disk.Open.Keys.All(disk.Prepared.Contains) => new Box("prepared", Ink.Blue, IsDashed: true),
                _ => new Box("in doubt", Ink.Warn, IsDashed: true),
            },
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        SiteState { Disk: var disk } site =>
        [
            .. disk.Open.Keys.Select(id => disk.Prepared.Contains(id) ? $"is prepared to commit {id}" : $"is in doubt about {id}"),
            .. site.Rounds.Where(round => !round.Value.Missing.IsEmpty)
                .Select(round => $"waits for {string.Join(", ", round.Value.Missing)} in {round.Key}"),
        ],
        _ => [],
    };
}
