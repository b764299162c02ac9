using ActorLab.Algorithms.Quorum;
using ActorLab.Core;

namespace ActorLab.Algorithms.Sessions;

/// <summary>
/// Judges the session guarantees from what users asked and were answered, without looking at any state. Each guarantee is a promise of
/// the strict quorum store, applied to one session's operations at a time.
/// </summary>
internal static class SessionJudge
{
    public const string ReadYourWrites = "Read Your Writes";

    public const string MonotonicReads = "Monotonic Reads";

    public const string MonotonicWrites = "Monotonic Writes";

    public static Observer<Seen> Observer { get; } = new("sessions", new Seen(), (seen, turn) => seen.After(turn));

    public static Seq<Property> Properties { get; } =
    [
        Within(
            ReadYourWrites, "A read returns nothing older than the session's own earlier writes.", QuorumProperties.NoStaleRead,
            new("write-read pair", world => world.Observed(Observer).ReadsAfterWrites)),
        Within(
            MonotonicReads, "A read returns nothing older than the session's earlier reads.", QuorumProperties.ReadsNeverGoBack,
            new("read-read pair", world => world.Observed(Observer).ReadsAfterReads)),
        Within(
            MonotonicWrites, "A write is ordered after the session's own earlier writes.", QuorumProperties.NoLostUpdate,
            new("write-write pair", world => world.Observed(Observer).WritesAfterWrites)),
    ];

    private static Property.Always Within(string name, string claim, string promise, Coverage covers)
    {
        return new(name, claim, world => Breach(world) is null)
        {
            Covers = covers,
            Assumes = Premise.CrashFaults,
            Explain = Breach,
        };

        string? Breach(IWorld world) => world.Observed(Observer).Sessions.Where(session => session.Value.Broken.ContainsKey(promise))
            .Select(session => $"in the session of {session.Key}, {session.Value.Broken[promise]}").FirstOrDefault();
    }

    /// <summary>
    /// What each session was told, and how many answers could have broken each guarantee. An answer counts only if its session had
    /// written or read a value of the same key before it asked.
    /// </summary>
    internal sealed record Seen(
        Map<NodeId, QuorumProperties.Answers> Sessions = default, long ReadsAfterWrites = 0, long ReadsAfterReads = 0,
        long WritesAfterWrites = 0)
    {
        public Seen After(Happening turn)
        {
            var before = Sessions.FindOr(turn.Where.Node, QuorumProperties.Observer.Start);
            var after = QuorumProperties.Observer.Fold(before, turn);
            if (ReferenceEquals(before, after))
            {
                return this;
            }

            var seen = this with { Sessions = Sessions.Set(turn.Where.Node, after) };
            foreach (var end in turn.Effects.OfType<Effect.Report>().Select(report => report.Event).OfType<HistoryEvent.Completed>())
            {
                if (end.Reply is QuorumReply reply && before.Open.Find((turn.Where, end.Operation)) is { } known)
                {
                    seen = seen.Counting(reply, known);
                }
            }

            return seen;
        }

        private Seen Counting(QuorumReply reply, QuorumProperties.Highest known)
        {
            var writes = known.Written == VersionTag.Zero ? 0 : 1;
            var reads = known.Read == VersionTag.Zero ? 0 : 1;
            return reply.IsWrite
                ? this with { WritesAfterWrites = WritesAfterWrites + writes }
                : this with { ReadsAfterWrites = ReadsAfterWrites + writes, ReadsAfterReads = ReadsAfterReads + reads };
        }
    }
}
