using ActorLab.Algorithms.Liars;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What section 4.5 promises of the loyal replicas.</summary>
public static class PbftProperties
{
    public const string Validity = "Validity";
    public const string CommitsSurvive = "Commits Survive";
    public const string CheckpointsAgree = "Checkpoints Agree";
    public const string Progress = "Progress";

    internal static LoyalAgreement Agreement { get; } = LoyalAgreement.Of<ReplicaState>(
        replica => replica.Executed,
        (replica, after) => replica.Recent.Where(one => one.Number > after).Select(one => (one.Number, (object)one.Digest)),
        digest => digest is PbftKeys.NullDigest ? "the null request" : $"batch {((string)digest)[..6]}",
        replica => replica.Disk.Snapshot?.Number ?? 0);

    internal static Property Executes { get; } = Witness("A Batch Executes", "A loyal replica executes a batch.", replica => replica.Executed > 0);

    internal static Property ViewChanges { get; } =
        Witness("The View Changes", "A loyal replica enters a new view.", replica => replica.Disk.NewView is not null);

    internal static Property Stabilizes { get; } =
        Witness("A Checkpoint Is Stable", "A loyal replica moves its watermarks.", replica => replica.Low > 0);

    /// <summary>Adds the safety properties.</summary>
    internal static Scenario Judged(Scenario scenario, PbftKeys keys)
    {
        var genuine = new Observer<bool>("requests are genuine", true, (soFar, turn) => soFar && NewlyLogged(turn).All(keys.Verifies));
        return scenario with
        {
            Observers = [Agreement.Observer, genuine],
            Properties =
            [
                Agreement.Property,
                new Property.Always(Validity, "A loyal replica accepts only requests that a client signed.", world => world.Observed(genuine))
                {
                    Covers = Coverage.Turns("logged request", turn => NewlyLogged(turn).Any()),
                },
                new Property.Always(CommitsSurvive, "A batch that a loyal replica executed keeps its number in every later view.", Survive)
                {
                    Covers = Coverage.When("view change after an execution", HasLaterView),
                },
                new Property.Always(CheckpointsAgree, "The checkpoints of loyal replicas have the same digest for the same number.", SameStates)
                {
                    Covers = Coverage.When(
                        "checkpoint at two replicas",
                        world => world.All<ReplicaState>().Count(replica => replica.State.Low > 0 || !replica.State.Tentative.IsEmpty) > 1),
                },
            ],
        };
    }

    /// <summary>What made a property false, without the signatures that fill the replicas' states.</summary>
    internal static string? Explain(string property, IWorld world) => property switch
    {
        Validity => "a loyal replica had logged a request that no client signed",
        CheckpointsAgree => "two loyal replicas had different states at the same checkpoint",
        CommitsSurvive => (from one in world.All<ReplicaState>()
                           from done in one.State.Recent
                           from next in world.All<ReplicaState>().Select(other => other.State.Disk.NewView).OfType<NewView>()
                           where done.View < next.View && !Keeps(next, done)
                           select $"{one.Address.Node} had executed number {done.Number} in view {done.View}, "
                               + $"and view {next.View} began without that batch").FirstOrDefault(),
        _ => Agreement.Explain(property, world),
    };

    /// <summary>For a closed model.</summary>
    internal static Property AllExecute(int f) => new Property.Temporal(
        Progress, "Eventually f + 1 loyal replicas have executed every request, which is enough for a client.",
        new Formula.Eventually(new Formula.Now("f + 1 have executed all", world => world.All<ReplicaState>().Count(one => one.State.Waiting.IsEmpty) > f)))
    {
        Covers = Coverage.Waiting,
        Assumes = [Premise.AtMostTraitors(f), Premise.ReliableNetwork],
    };

    /// <summary>For simulated runs with clients.</summary>
    internal static Property AllKeepUp(PbftGroup group) => new Property.Temporal(
        Progress, "Once the network is quiet, every loyal replica catches up and executes the requests that it waits for.",
        group.Replicas.Select(at => Formula.AlwaysEventually(new Formula.Now($"{at.Node} is up to date", world => IsUpToDate(world, at))))
            .Aggregate((all, one) => all & one))
    {
        Covers = Coverage.Waiting,
        Assumes = PbftPremises.Of(group),
    };

    private static bool HasLaterView(IWorld world)
    {
        var latest = world.All<ReplicaState>().Max(replica => replica.State.Disk.NewView?.View);
        return latest is not null && world.All<ReplicaState>().Any(replica => replica.State.Recent.Any(done => done.View < latest));
    }

    private static bool IsUpToDate(IWorld world, Address at) => !world.IsUp(at) || world.StateAt(at) is not ReplicaState replica
        || (replica.Waiting.IsEmpty && world.Running<ReplicaState>().All(other => other.State.Low <= replica.Executed));

    private static IEnumerable<Request> NewlyLogged(Happening turn) =>
        turn is { Before: ReplicaState before, After: ReplicaState after } && !ReferenceEquals(before.Disk, after.Disk)
            ? after.Disk.Batches.Where(slot => before.Disk.Batches.Find(slot.Key).Count < slot.Value.Count)
                .SelectMany(slot => slot.Value.Values).SelectMany(batch => batch)
            : [];

    private static bool Survive(IWorld world)
    {
        var replicas = world.All<ReplicaState>().Select(one => one.State).ToList();
        return replicas.Select(replica => replica.Disk.NewView).OfType<NewView>().DistinctBy(next => next.Signature)
            .All(next => replicas.TrueForAll(replica => replica.Recent.All(done => done.View >= next.View || Keeps(next, done))));
    }

    private static bool SameStates(IWorld world)
    {
        var known = new List<(long Number, string Digest)>();
        foreach (var (at, replica) in world.All<ReplicaState>())
        {
            known.Add((replica.Low, replica.Disk.Stable.Digest));
            known.AddRange(replica.Tentative.Keys.Select(number => (number, replica.Checkpoints[number][at.Node].Digest)));
        }

        return known.TrueForAll(one => known.TrueForAll(other => one.Number != other.Number || one.Digest == other.Digest));
    }

    private static bool Keeps(NewView next, Execution done) => done.Number <= Proofs.LatestStable(next.ViewChanges).Number
        || next.PrePrepares.Any(one => one.Number == done.Number && one.Digest == done.Digest);

    private static Property.Sometimes Witness(string name, string claim, Func<ReplicaState, bool> isSo) =>
        new(name, claim, world => world.All<ReplicaState>().Any(one => isSo(one.State)));
}
