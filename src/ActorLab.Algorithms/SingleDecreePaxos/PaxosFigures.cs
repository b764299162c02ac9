using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using ActorLab.Core.Figures;
using static ActorLab.Algorithms.Paxos.PaxosMessage;

namespace ActorLab.Algorithms.Paxos;

/// <summary>Ballots by acceptor, and where the majority of a later ballot meets that of an earlier one.</summary>
internal static class PaxosFigures
{
    private const int MaxBallots = 5;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = PaxosCards.Of,
        Groups = PaxosCards.Majorities,
        Layout = StageLayout.Columns,
        NumberName = "ballot",
        Roles = ["client", "proposer", "acceptor", "learner"],
        Figures = run => [Ballots(run)],
        Label = message => message switch
        {
            Propose(var value) => $"propose {Short(value)}",
            Prepare(var number) => $"prepare {number}",
            Promise(var number, null) => $"promise {number}",
            Promise(var number, { } highest) => $"promise {number}, has {Short(highest.Value)} in {highest.Number}",
            Accept(var proposal) when PaxosAttempts.IsUnnumbered(proposal.Number) => $"accept {Short(proposal.Value)}?",
            Accept(var proposal) => $"accept {Short(proposal.Value)} in {proposal.Number}?",
            Accepted(var proposal) => $"accepted {Short(proposal.Value)} in {proposal.Number}",
            Rejected rejected => $"no: promised {rejected.Promised}",
            Chosen(var value) => $"chosen: {Short(value)}",
            _ => null,
        },
        IsPlumbing = message => message is Ask,
    };

    private static Grid Ballots(RunSoFar run)
    {
        var acceptors = run.All<AcceptorState>();
        var disks = acceptors.Select(one => (one.Node, one.State.Disk))
            .Concat(from turn in run.Turns where turn.After is AcceptorState select (turn.Where.Node, ((AcceptorState)turn.After).Disk));
        var votes = disks.Where(one => one.Disk.Accepted is not null).Select(one => (one.Node, Proposal: one.Disk.Accepted!.Value))
            .Distinct().ToList();
        var promises = (from sent in run.Messages where sent.Message is Promise select (sent.From.Node, Promise: (Promise)sent.Message))
            .ToList();
        var chosen = votes.GroupBy(vote => vote.Proposal).Where(same => same.Count() >= Quorums.Majority(acceptors.Count))
            .Select(same => same.Key).ToSet();
        var contrary = votes.FindAll(vote => chosen.Any(one => vote.Proposal.Number > one.Number && vote.Proposal.Value != one.Value));
        var ballots = run.Messages.Select(sent => sent.Message).OfType<Prepare>().Select(prepare => prepare.Number)
            .Concat(votes.Select(vote => vote.Proposal.Number)).ToSet().TakeLast(MaxBallots);
        var rows = ballots.Select(ballot =>
            Seq.Of<Box>([$"ballot {ballot}", .. acceptors.Select(one => BoxOf(one.Node, ballot)), OutcomeOf(ballot)]));
        return new Grid("Ballots", Says(), [["", .. acceptors.Select(one => new Box($"acceptor {run.NameOf(one.Node)}")), ""], .. rows]);

        Box BoxOf(NodeId acceptor, Ballot ballot)
        {
            var promised = promises.Where(one => one.Node == acceptor && one.Promise.Number == ballot)
                .Select(one => one.Promise.Highest is { } had ? $"promised, has {Short(had.Value)}" : "promised").Distinct();
            var accepted = votes.Where(one => one.Node == acceptor && one.Proposal.Number == ballot).Select(one => one.Proposal.Value)
                .ToList();
            var text = string.Join('\n', promised.Concat(accepted.Select(value => $"accepted {Short(value)}")));
            if (contrary.Exists(one => one.Node == acceptor && one.Proposal.Number == ballot))
            {
                return new Box($"{text}\nnot the chosen value", Ink.Bad);
            }

            return accepted is [var first, ..] ? new Box(text, Cards.InkOf(first)) : new Box(text, IsDashed: true);
        }

        Box OutcomeOf(Ballot ballot) => new(
            string.Join('\n', chosen.Where(one => one.Number == ballot).Select(one => $"{Short(one.Value)} is chosen")),
            chosen.DistinctBy(one => one.Value).Count() > 1 ? Ink.Bad : Ink.Purple);

        string Says()
        {
            if (chosen.IsEmpty)
            {
                return "No majority has accepted a value in one ballot, so none is chosen.";
            }

            var majority = $"A majority accepted {Short(chosen[0].Value)} in ballot {chosen[0].Number}.";
            var other = chosen.Where(one => one.Value != chosen[0].Value).Select(one => $" Yet {Short(one.Value)} was chosen too.")
                .Concat(contrary.Select(one =>
                    $" Yet {one.Node} accepted {Short(one.Proposal.Value)} in the higher ballot {one.Proposal.Number}."));
            var meeting = from one in promises
                          where one.Promise.Number > chosen[0].Number && votes.Contains((one.Node, chosen[0]))
                          let reported = one.Promise.Highest
                          let isKept = reported?.Number >= chosen[0].Number
                          orderby isKept
                          select isKept
                              ? $" Any later majority meets that one: {one.Node} promised {one.Promise.Number}, and reported "
                                  + $"{Short(reported!.Value.Value)}."
                              : $" {one.Node} is in that majority, although its promise of {one.Promise.Number} did not report that vote.";
            return majority + meeting.FirstOrDefault() + other.FirstOrDefault();
        }
    }

    private static string Short(string value) => SafeText.Shorten(value, 14);

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ProposerState { Phase: ProposerPhase.Done } => ["has stopped proposing"],
        LearnerState { Learned: { } value } => [$"takes {value} as chosen"],
        _ => [],
    };
}
