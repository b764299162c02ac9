using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>Multi-Paxos on the live page: promises and votes by slot, and how far the learners are.</summary>
internal static class MultiPaxosLive
{
    public static LiveForm Form { get; } = KvLive.Form with
    {
        Legend = "Each box is an acceptor's vote in a slot and shows the round of its ballot. A dashed box is a slot without a vote.",
        Rows = state => state switch
        {
            AcceptorState acceptor => [VotesOf(acceptor.Disk)],
            LearnerState learner => [new StateRow("slots learned", [new StateCell($"{learner.Executed}")])],
            _ => [],
        },
        Caption = state => (state as LeaderState)?.Phase.ToString().ToLowerInvariant(),
        Collects = (state, lab) => state switch
        {
            LeaderState { Preparation: { } ballot } => new("promises", ballot.Promised.Count, Quorums.Majority(AcceptorsIn(lab))),
            LeaderState { Leadership.Open: var open } when open.Values.FirstOrDefault(slot => !slot.IsChosen) is { } slot =>
                new("acceptances", slot.Accepted.Count, Quorums.Majority(AcceptorsIn(lab))),
            _ => null,
        },
        Why = MultiPaxosWhy.Of,
        Explain = (property, world) => property == MultiPaxosRecord.TruthfulLearning ? Unchosen(world) : null,
        Mutants =
        [
            new(MultiPaxosMutants.All.Single(mutant => mutant.Name == "learns-too-early"),
                nodes => $"leaders={nodes} acceptors={nodes} learners={nodes}", new LinkRule.Delay { By = TimeSpan.FromMilliseconds(40) }),
        ],
    };

    private static int AcceptorsIn(ScenarioRequest lab) => lab.NodesOf("acceptors").Count;

    private static StateRow VotesOf(AcceptorDisk disk)
    {
        var votes = disk.Votes.Skip(Math.Max(0, disk.Votes.Count - StateRow.MaxCells)).ToMap(vote => vote.Slot, vote => vote);
        var row = StateRow.Tail("votes", 1, disk.Votes.IsEmpty ? 0 : disk.Votes.Last.Slot, slot => votes.Find(slot) is { } vote
            ? new StateCell($"{vote.Number.Round}", vote.Number.Round, Detail: $"ballot {vote.Number}: {KvLive.Describe(vote.Command)}")
            : new StateCell("", IsPending: true));
        return row with { Note = $"promised {disk.Promised?.ToString() ?? "nothing"}" };
    }

    private static string? Unchosen(IWorld world)
    {
        var acceptors = world.All<AcceptorState>().ToList();
        return (from learner in world.All<LearnerState>()
                let ledger = learner.State.Disk.Ledger
                where !ledger.IsEmpty
                let votes = acceptors.Count(one => one.State.Disk.Votes.Any(vote => vote.Slot == ledger.Count && vote.Command == ledger.Last))
                where votes <= acceptors.Count / 2
                select $"{learner.Address.Node} had executed \"{KvLive.Describe(ledger.Last)}\" in slot {ledger.Count} with {votes} of {acceptors.Count} votes")
            .FirstOrDefault();
    }
}
