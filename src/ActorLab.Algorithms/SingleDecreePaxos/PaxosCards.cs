using ActorLab.Algorithms.Consensus;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Paxos;

/// <summary>The three roles on the stage. A value has one colour on all cards and in the table of ballots.</summary>
internal static class PaxosCards
{
    public static ActorCard? Of(object state) => state switch
    {
        ProposerState { Phase: ProposerPhase.Done } => new() { Status = "done" },
        ProposerState proposer => new(("wants", ValueOf(proposer.Value)), ("round", $"{proposer.Disk.Round}"))
        {
            Status = proposer.Phase switch { ProposerPhase.Preparing => "phase 1", ProposerPhase.Accepting => "phase 2", _ => "idle" },
        },
        AcceptorState { Disk: var disk } => new(
            ("promised", Cards.OrNothing(disk.Promised)),
            ("accepted", disk.Accepted is { } vote ? new Box($"{vote.Value} in {vote.Number}", InkOf(vote.Value)) : ValueOf(null))),
        LearnerState learner => new(("learned", ValueOf(learner.Learned))),
        _ => null,
    };

    /// <summary>The acceptors that now hold the same vote, or the same promise without that vote, if they are a majority.</summary>
    public static IEnumerable<ActorGroup> Majorities(RunSoFar run)
    {
        var acceptors = run.All<AcceptorState>();
        var majority = Quorums.Majority(acceptors.Count);
        var voters = acceptors.GroupBy(one => one.State.Disk.Accepted, one => one.Node).FirstOrDefault(same => same.Count() >= majority);
        if (voters?.Key is { } vote)
        {
            yield return new(new($"a majority accepted {vote.Value}", InkOf(vote.Value)), "acceptor", [.. voters]);
        }

        var bound = acceptors.GroupBy(one => one.State.Disk.Promised, one => one.Node).FirstOrDefault(same => same.Count() >= majority);
        if (bound?.Key is { } ballot && ballot != voters?.Key?.Number)
        {
            yield return new(new($"a majority promised {ballot}", Ink.Blue), "acceptor", [.. bound]);
        }
    }

    /// <summary>The lessons propose blue and red, which should not get each other's colour.</summary>
    public static Ink InkOf(string value) => value switch
    {
        "blue" => Ink.Blue,
        "red" => Ink.Pink,
        _ => Box.InkOf(value.Sum(letter => letter)),
    };

    private static Box ValueOf(string? value) => value is null ? Cards.OrNothing(null) : new(value, InkOf(value));
}
