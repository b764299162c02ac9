using ActorLab.Algorithms.Liars;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class PbftMutants
{
    private const string UpToNewView = "views=1 finish=0 reduce=1";

    private static readonly Seq<string> LostCommit = [PbftProperties.CommitsSurvive, LoyalAgreement.Name];

    public static Seq<Mutant> All { get; } =
    [
        Of((group, keys) => new CountsAnyDigest(group, keys),
            "Section 4.2: votes count only if they match the pre-prepare's digest.", [LoyalAgreement.Name], "traitors=1", "reduce=1"),
        Of((group, keys) => new TrustsAnyRequest(group, keys),
            "Section 4.2: a backup checks the signatures of the requests in a pre-prepare.", [PbftProperties.Validity], "traitors=1 strategy=5", ""),
        Of((group, keys) => new SkipsTheCommitPhase(group, keys),
            "Section 4.2: a replica executes only after 2f + 1 commits.", LostCommit, "traitors=0", UpToNewView),
        Of((group, keys) => new CountsAnyCheckpoint(group, keys),
            "Section 4.3: a checkpoint is stable once 2f + 1 replicas report the same digest.", [PbftProperties.CheckpointsAgree],
            "strategy=3 first=4 period=1", "reduce=1"),
        Of((group, keys) => new ForgetsWhatPrepared(group, keys),
            "Section 4.4: a view change carries a certificate for each batch that prepared.", LostCommit, "traitors=1", UpToNewView),
        Of((group, keys) => new TrustsTheNewPrimary(group, keys),
            "Section 4.4: a backup verifies that the set O is correct.", LostCommit, "traitors=1 first=2", UpToNewView),
        Of((group, keys) => new NeverSuspects(group, keys),
            "Section 4.4: a backup whose timer expires starts a view change.", [PbftProperties.Progress], "traitors=1 strategy=1", "views=1"),
        Mutant.Of<BelievesOneReply>(
            PbftScenario.Family, "Section 4.1: a client waits for f + 1 equal replies.", [Mutant.Linearizability],
            given => PbftScenario.With(given, PbftRoles.Right with { Client = (group, keys) => new BelievesOneReply(group, keys) })) with
        {
            Check = null,
            Simulate = new("traitors=1 strategy=4", time: 0.5, quiet: 0.4),
        },
    ];

    private static Mutant Of<T>(Func<PbftGroup, PbftKeys, T> replica, string givesUp, Seq<string> breaks, string traitors, string bounds)
        where T : Replica =>
        Mutant.Of<T>(PbftScenario.Family, givesUp, breaks, given => PbftScenario.With(given, PbftRoles.Right with { Replica = replica })) with
        {
            Check = new($"clients=0 {traitors} {bounds}"),
            Simulate = new(traitors, breaks == LostCommit ? FaultMixes.CutOff with { Loss = 0.3 } : null, time: 8, quiet: 4),
        };

    private sealed class CountsAnyDigest(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override bool Matches(Vote vote, PrePrepare accepted) => vote.View == accepted.View;
    }

    private sealed class TrustsAnyRequest(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override bool IsGenuine(ReplicaState state, Request request) => true;
    }

    private sealed class SkipsTheCommitPhase(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override int CommitsNeeded => 1;
    }

    private sealed class CountsAnyCheckpoint(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override bool Confirms(Checkpoint one, Checkpoint other) => true;
    }

    private sealed class ForgetsWhatPrepared(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override Seq<Certificate> CertificatesOf(ReplicaState state) => [];
    }

    private sealed class TrustsTheNewPrimary(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override bool CarriesOver(NewView next) => true;
    }

    private sealed class NeverSuspects(PbftGroup group, PbftKeys keys) : Replica(group, keys)
    {
        protected override ReplicaState Suspect(ReplicaState state, Turn<PbftMessage> turn) => state;
    }

    private sealed class BelievesOneReply(PbftGroup group, PbftKeys keys) : PbftClient(group with { F = 0 }, keys);
}
