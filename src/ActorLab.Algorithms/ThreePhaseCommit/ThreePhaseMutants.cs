using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;
using static ActorLab.Algorithms.ThreePhase.ThreePhaseProperties;

namespace ActorLab.Algorithms.ThreePhase;

/// <summary>Wrong sites. Crashes alone expose each of them.</summary>
public static class ThreePhaseMutants
{
    /// <summary>Frequent crashes, also halfway through a broadcast, and no other fault.</summary>
    public static FaultOptions Crashes { get; } = new()
    {
        CrashEvery = TimeSpan.FromMilliseconds(200),
        Downtime = Wait.Millis(5, 600),
        CrashInWrite = 0.9,
        SendsInCrash = 0.5,
    };

    public static Seq<Mutant> All { get; } =
    [
        Of(options => new SkipsPrepare(options), "Nobody commits while an operational site is in w.", "sites=2", Agreement, MoneyIsConserved),
        Of(options => new TakesSilenceForYes(options), "A coordinator that lacks a vote aborts.", "sites=2", Unanimity, Agreement, MoneyIsConserved),
        Of(options => new BackupDecidesAtOnce(options), "A backup brings the others to its state before it decides.", "crashes=2", Agreement, MoneyIsConserved),
        Of(options => new TrustsItsOldState(options), "A site that crashed does not decide from its own state.", "sites=2 crashes=2", Agreement, MoneyIsConserved),
        Of(options => new NeverTakesOver(options), "The lowest operational site replaces a crashed coordinator.", "sites=2", NonBlocking, Recovery),
        Of(options => new WaitsForASurvivor(options), "If all sites crashed undecided, they abort once all are back.", "sites=2 crashes=2", Recovery),
        Of(options => new ForgetsTooEarly(options), "A commit is remembered until every site knows it.", "sites=2 transfers=2", Agreement, MoneyIsConserved),
        Of(options => new HoldsNothing(options), "A Yes sets the money aside.", "sites=2 transfers=2 funds=10 crashes=0", NoOverdraft),
    ];

    private static Mutant Of<T>(Func<SiteOptions, T> site, string givesUp, string values, params Seq<string> breaks)
        where T : Site => Mutant.Of<T>(ThreePhaseScenario.Family, givesUp, breaks, given => ThreePhaseScenario.With(given, site)) with
        {
            Check = new(values),
            Simulate = new("", Crashes, time: 8, quiet: 3),
        };

    private sealed class SkipsPrepare(SiteOptions options) : Site(options)
    {
        protected override SiteState AfterVotes(SiteState state, TransactionId id, Turn<SiteMessage> turn) => Announce(state, id, Decision.Commit, turn);
    }

    private sealed class TakesSilenceForYes(SiteOptions options) : Site(options)
    {
        protected override SiteState WithoutVotes(SiteState state, TransactionId id, Turn<SiteMessage> turn) => AfterVotes(state, id, turn);
    }

    private sealed class BackupDecidesAtOnce(SiteOptions options) : Site(options)
    {
        protected override SiteState TakeOver(SiteState state, TransactionId id, Set<NodeId> operational, Turn<SiteMessage> turn) =>
            base.TakeOver(state, id, [], turn);
    }

    private sealed class TrustsItsOldState(SiteOptions options) : Site(options)
    {
        public override SiteState Boot(SiteDisk disk, Turn<SiteMessage> turn) => base.Boot(disk, turn) with { Recovered = [] };
    }

    private sealed class NeverTakesOver(SiteOptions options) : Site(options)
    {
        protected override bool IsBackup(TransactionId id, Set<NodeId> operational, NodeId self) => false;
    }

    private sealed class WaitsForASurvivor(SiteOptions options) : Site(options)
    {
        protected override bool AllHaveCrashed(Round poll) => false;
    }

    private sealed class ForgetsTooEarly(SiteOptions options) : Site(options)
    {
        protected override Set<TransactionId> Settled(SiteDisk disk, TransactionId current) => disk.CommitsBefore(current);
    }

    private sealed class HoldsNothing(SiteOptions options) : Site(options)
    {
        protected override string? Objection(SiteDisk disk, Map<string, long> changes, NodeId self) => base.Objection(disk with { Open = default }, changes, self);
    }
}
