using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>How far a transaction has come at all of its sites.</summary>
/// <param name="Sites">Who takes part.</param>
/// <param name="Yes">Who voted Yes.</param>
/// <param name="Committed">Who committed.</param>
/// <param name="Aborted">Who aborted after voting Yes.</param>
public sealed record Progress(Set<NodeId> Sites, Set<NodeId> Yes, Set<NodeId> Committed, Set<NodeId> Aborted);

/// <summary>What three-phase commit promises as long as only sites fail.</summary>
public static class ThreePhaseProperties
{
    public const string Agreement = "Agreement";
    public const string Unanimity = "Unanimity";
    public const string MoneyIsConserved = "Money Is Conserved";
    public const string NoOverdraft = "No Overdraft";
    public const string NonBlocking = "Non-Blocking";
    public const string Recovery = "Recovery";

    /// <summary>The transactions that are under way or went wrong.</summary>
    internal static readonly Observer<Map<TransactionId, Progress>> Transactions = new("transactions", default, Fold);

    private static readonly Coverage Commits = Coverage.When("commit", world => Disks(world).Any(disk => !disk.Committed.IsEmpty));

    internal static Property AllCommit { get; } = new Property.Sometimes(
        "All Commit", "Every site has committed a transfer.", world => Disks(world).All(disk => !disk.Committed.IsEmpty));

    /// <summary>Reached with a crash and three sites.</summary>
    internal static Seq<Property> Backups { get; } = [Backup("A Backup Aborts", 'w'), Backup("A Backup Commits", 'p')];

    internal static Seq<Property> For(SiteOptions options) =>
    [
        new Property.Always(
            Agreement, "No site commits a transaction that another aborts.",
            world => world.Observed(Transactions).Values.All(one => one.Committed.IsEmpty || one.Aborted.IsEmpty))
        {
            Covers = Coverage.Turns("decision", turn => HighlightOf(turn) is not null),
            Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
        },
        new Property.Always(
            Unanimity, "A site commits only if all voted Yes.",
            world => world.Observed(Transactions).Values.All(one => one.Committed.IsEmpty || one.Yes == one.Sites))
        {
            Covers = Commits,
            Assumes = Premise.CrashFaults,
        },
        new Property.Always(
            MoneyIsConserved, "The balances, with what is committed but not yet entered, add up to the opening total.",
            world => Disks(world).Sum(disk => MoneyOn(disk, world.Observed(Transactions))) == options.Funds * options.Accounts * options.Sites.Count)
        {
            Covers = Commits,
            Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
        },
        new Property.Always(
            NoOverdraft, "Every account covers what is held on it.",
            world => Disks(world).All(disk => disk.Balances.All(account => account.Value >= disk.Accounts().HeldOf(account.Key))))
        {
            Covers = Coverage.When("Yes vote", world => !world.Observed(Transactions).IsEmpty),
            Assumes = Premise.CrashFaults,
        },
        new Property.Temporal(
            NonBlocking, "A site that does not crash decides, even if the others stay down.",
            Formula.AlwaysEventually(new Formula.Now(
                "no operational site is in doubt",
                world => world.Running<SiteState>().All(site => site.State.Disk.Open.Keys.All(site.State.Recovered.Contains)))))
        {
            Covers = Coverage.Waiting,
            Assumes = [.. Premise.CrashFaults, Premise.ReliableNetwork],
        },
        new Property.Temporal(
            Recovery, "Once all sites are back, all decide.",
            Formula.AlwaysEventually(new Formula.Now(
                "no site is in doubt, or one is down", world => !world.Addresses.All(world.IsUp) || Disks(world).All(disk => disk.Open.IsEmpty))))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
    ];

    /// <summary>Marks the turns in which a site decides.</summary>
    internal static Highlight? HighlightOf(Happening turn) => turn is { Before: SiteState before, After: SiteState after }
        ? before.Disk.Open.Keys.Except(after.Disk.Open.Keys)
            .Select(id => Highlight.Decision($"{(after.Disk.Committed.ContainsKey(id) ? "commits" : "aborts")} {id}")).FirstOrDefault()
        : null;

    private static IEnumerable<SiteDisk> Disks(IWorld world) => world.All<SiteState>().Select(site => site.State.Disk);

    private static long MoneyOn(SiteDisk disk, Map<TransactionId, Progress> all) => disk.Balances.Values.Sum()
        + disk.Open.Where(open => all.Find(open.Key) is { Committed.IsEmpty: false }).Sum(open => open.Value.Changes.Values.Sum());

    private static Property.Sometimes Backup(string name, char state) => new(
        name, $"A site takes over from the coordinator in state {state}.",
        world => world.All<SiteState>().Any(site => site.State.Rounds.Any(round =>
            round.Value.For == Awaiting.Acks && round.Key.Coordinator != site.Address.Node && site.State.Disk.StateOf(round.Key) == state)));

    private static Map<TransactionId, Progress> Fold(Map<TransactionId, Progress> all, Happening turn)
    {
        if (turn is not { Before: SiteState { Disk: var before }, After: SiteState { Disk: var after } })
        {
            return all;
        }

        var site = turn.Where.Node;
        foreach (var id in after.Open.Keys.Except(before.Open.Keys))
        {
            var one = all.Find(id) ?? new Progress(after.Open[id].Participants, [], [], []);
            all = all.Set(id, one with { Yes = one.Yes.Add(site) });
        }

        foreach (var id in before.Open.Keys.Except(after.Open.Keys).Where(all.ContainsKey))
        {
            var one = all[id];
            one = after.Committed.ContainsKey(id) ? one with { Committed = one.Committed.Add(site) } : one with { Aborted = one.Aborted.Add(site) };
            all = one.Committed == one.Sites || one.Aborted == one.Yes ? all.Remove(id) : all.Set(id, one);
        }

        return all;
    }
}
