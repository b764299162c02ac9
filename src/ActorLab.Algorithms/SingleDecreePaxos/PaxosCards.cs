using ActorLab.Algorithms.Consensus;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Paxos;

/// <summary>The three roles on the stage. A value has one colour on all cards and in the table of ballots.</summary>
internal static class PaxosCards
{
    public static ActorCard? Of(object state) => state switch
    {
        ProposerState { Phase: ProposerPhase.Done } => new() { Status = "done", Shape = ActorShape.Square },
        ProposerState proposer => new(("wants", ValueOf(proposer.Value)), ("round", $"{proposer.Disk.Round}"))
        {
            Status = proposer.Phase switch { ProposerPhase.Preparing => "phase 1", ProposerPhase.Accepting => "phase 2", _ => "idle" },
            Shape = ActorShape.Square,
            Face = Cards.FaceOf(proposer.Value, isFinal: false), // It is only a wish: phase 1 may make it propose another value.
        },
        AcceptorState { Disk: var disk } => new(
            ("promised", Cards.OrNothing(disk.Promised)),
            ("accepted", disk.Accepted is { } vote ? new Box($"{vote.Value} in {vote.Number}", Cards.InkOf(vote.Value)) : ValueOf(null)))
        {
            Face = Cards.FaceOf(disk.Accepted?.Value),
        },
        LearnerState learner => new(("learned", ValueOf(learner.Learned)))
        {
            Shape = ActorShape.Cylinder,
            Face = Cards.FaceOf(learner.Learned),
        },
        _ => null,
    };

    /// <summary>
    /// The acceptors that now hold the same vote, or the same promise without that vote, if they are a majority. Beside those stands the
    /// first majority that accepted anything, if it had other members, so that one sees where the two overlap.
    /// </summary>
    public static IEnumerable<ActorGroup> Majorities(RunSoFar run)
    {
        var acceptors = run.All<AcceptorState>();
        var majority = Quorums.Majority(acceptors.Count);
        var voters = acceptors.GroupBy(one => one.State.Disk.Accepted, one => one.Node).FirstOrDefault(same => same.Count() >= majority);
        if (voters?.Key is { } vote)
        {
            yield return new(new($"a majority accepted {vote.Value}", Cards.InkOf(vote.Value)), "acceptor", [.. voters]);
            if (FirstMajority(run, majority) is { } first && first.Vote != vote && first.Voters != voters.ToSet())
            {
                var value = first.Vote.Value;
                yield return new(new($"the first majority, for {value}", Cards.InkOf(value)), "acceptor", first.Voters);
            }
        }

        var bound = acceptors.GroupBy(one => one.State.Disk.Promised, one => one.Node).FirstOrDefault(same => same.Count() >= majority);
        if (bound?.Key is { } ballot && ballot != voters?.Key?.Number)
        {
            yield return new(new($"a majority promised {ballot}", Ink.Dim), "acceptor", [.. bound]);
        }
    }

    private static (Proposal Vote, Set<NodeId> Voters)? FirstMajority(RunSoFar run, int majority)
    {
        var votes = from turn in run.Turns
                    let vote = (turn.After as AcceptorState)?.Disk.Accepted
                    where vote is not null
                    group turn.Where.Node by vote.Value;
        return votes.FirstOrDefault(same => same.Distinct().Count() >= majority) is { } first ? (first.Key, first.ToSet()) : null;
    }

    private static Box ValueOf(string? value) => value is null ? Cards.OrNothing(null) : new(value, Cards.InkOf(value));
}
