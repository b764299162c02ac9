using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Quorum;

/// <summary>What users expect of a register. Which of these hold depends on the quorums.</summary>
public static class QuorumProperties
{
    public const string NoStaleRead = "No Stale Read";

    public const string NoLostUpdate = "No Lost Update";

    public const string ReadsNeverGoBack = "Reads Never Go Back";

    public const string OneValuePerVersion = "One Value Per Version";

    public const string WritesAreDurable = "Writes Are Durable";

    public const string EveryRequestEnds = "Every Request Ends";

    public const string HintsReachHome = "Hints Reach Home";

    public static Observer<Answers> Observer { get; } = new("answers", new Answers(default, default, default), Observe);

    /// <summary>These need strict quorums and, in this order: R + W > N; 2W > N; R + W > N and write-back.</summary>
    public static Seq<Property> Ordering { get; } =
    [
        OfAnswers(NoStaleRead, KeysRead, "A read returns nothing older than a write that finished before it began."),
        OfAnswers(NoLostUpdate, WriteAfterWrite, "A write gets a higher version than every write that finished before it began."),
        OfAnswers(ReadsNeverGoBack, ReadAfterRead, "A read returns nothing older than a read that finished before it began."),
    ];

    /// <summary>These hold with any quorums, even sloppy ones.</summary>
    public static Seq<Property> Storage { get; } =
    [
        new Property.Always(OneValuePerVersion, "Copies with the same version have the same value.", world => LastChanged(world).All(
            key => CopiesOf(world, key).Distinct().CountBy(copy => copy.Version).All(values => values.Value == 1)))
        {
            Covers = KeysWritten,
            Assumes = Premise.CrashFaults,
            Explain = world => string.Join("; ", LastChanged(world)
                .Select(key => $"the copies of {key} are {string.Join(" and ", CopiesOf(world, key).Distinct())}")),
        },
        new Property.Always(
            WritesAreDurable, "A finished write, or a newer one, is on some node's disk.",
            world => world.Observed(Observer).Keys.All(key => CopiesOf(world, key.Key).Any(copy => !key.Value.Written.IsAfter(copy.Version))))
        {
            Covers = KeysWritten,
            Assumes = Premise.CrashFaults,
            Explain = world => world.Observed(Observer).Keys
                .Where(key => CopiesOf(world, key.Key).All(copy => key.Value.Written.IsAfter(copy.Version)))
                .Select(key => $"version {key.Value.Written} of {key.Key} was acknowledged, but no node has it").First(),
        },
    ];

    /// <summary>For the simulator: the checker bounds the retries on which these depend.</summary>
    public static Seq<Property> Progress { get; } =
    [
        new Property.Temporal(
            EveryRequestEnds, "Once the faults have ended, no user waits forever while a quorum is up.",
            Formula.AlwaysEventually(new Formula.Now("nobody waits", NobodyWaits)))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
        new Property.Temporal(
            HintsReachHome, "Once the faults have ended, stand-ins hand over all that they hold for nodes that are up.",
            Formula.AlwaysEventually(new Formula.Now("no hints are left", world => !Owed(world).Any(world.IsUp))))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
    ];

    public static Property ReadMeetsWrite { get; } = new Property.Sometimes(
        "A Read Meets A Write", "A read returns a value whose write has not finished.",
        world => world.Observed(Observer).Keys.Values.Any(key => key.Read.IsAfter(key.Written)));

    public static Property HintIsKept { get; } = new Property.Sometimes(
        "A Hint Is Kept", "A stand-in holds a copy for another node.", world => Owed(world).Any());

    /// <summary>The judge sees only what users see: keys and values, without versions.</summary>
    public static HistoryGuarantee Linearizable { get; } = HistoryGuarantee.Linearizable.As(KvStore.Instance, operation => operation with
    {
        Command = operation.Command switch
        {
            QuorumCommand { Value: { } value } put => new KvCommand.Put(put.Key, value),
            QuorumCommand get => new KvCommand.Get(get.Key),
            var other => other,
        },
        Reply = operation.Reply switch
        {
            QuorumReply { IsWrite: true } => new KvReply.Done(),
            QuorumReply { Copy.Value: { } value } => new KvReply.Found(value),
            QuorumReply => new KvReply.Missing(),
            var other => other,
        },
    });

    internal static Coverage KeysWritten =>
        new("written key", world => world.Observed(Observer).Keys.Values.Count(key => key.Written.IsAfter(VersionTag.Zero)));

    internal static Coverage KeysRead =>
        new("read key", world => world.Observed(Observer).Keys.Values.Count(key => key.Read.IsAfter(VersionTag.Zero)));

    private static Coverage WriteAfterWrite => Coverage.When(
        "write after a finished write", world => KnownAtStart(world, isWrite: true).Any(known => known.Written != VersionTag.Zero));

    private static Coverage ReadAfterRead => Coverage.When(
        "read after a finished read", world => KnownAtStart(world, isWrite: false).Any(known => known.Read != VersionTag.Zero));

    /// <summary>For each open request of one kind, what users had been told when it began.</summary>
    private static IEnumerable<Highest> KnownAtStart(IWorld world, bool isWrite) =>
        from coordinator in world.Running<CoordinatorState>()
        from request in coordinator.State.Open.Values
        where request.Command.Value is not null == isWrite
        let known = world.Observed(Observer).Open.Find((coordinator.Address, request.Id.Operation))
        where known is not null
        select known;

    internal static IEnumerable<QuorumRequest> Requests(IWorld world) => world.Running<CoordinatorState>().SelectMany(one => one.State.Open.Values);

    private static IEnumerable<Address> Owed(IWorld world) =>
        world.Running<ReplicaState>().SelectMany(one => one.State.Hinted.SelectMany(key => one.State.Disk.RowOf(key).Hints)).Select(Replica.At);

    private static bool NobodyWaits(IWorld world) => Requests(world).All(
        request => request.Left is null && request.Asked.Keys.Count(node => world.IsUp(Replica.At(node))) < request.Needed);

    private static IEnumerable<string> LastChanged(IWorld world) => world.All<ReplicaState>().Select(one => one.State.Disk.LastKey).Distinct();

    private static IEnumerable<Copy> CopiesOf(IWorld world, string key) => world.All<ReplicaState>().Select(one => one.State.Disk.RowOf(key).Copy);

    private static Property.Always OfAnswers(string name, Coverage coverage, string claim) =>
        new(name, claim, world => !world.Observed(Observer).Broken.ContainsKey(name))
        {
            Covers = coverage,
            Assumes = Premise.CrashFaults,
        };

    private static Answers Observe(Answers answers, Happening turn) => turn.Effects.OfType<Effect.Report>().Aggregate(
        answers, (seen, report) => report.Event switch
        {
            HistoryEvent.Invoked(var operation, QuorumCommand command) => seen.Asked((turn.Where, operation), command.Key),
            HistoryEvent.Completed end when seen.Open.ContainsKey((turn.Where, end.Operation)) => seen.Ended((turn.Where, end.Operation), end.Reply as QuorumReply),
            _ => seen,
        });

    /// <summary>The highest versions of a key that finished writes and reads have returned.</summary>
    public sealed record Highest(string Key, VersionTag Written, VersionTag Read);

    /// <summary>What users have been told.</summary>
    /// <param name="Keys">By key.</param>
    /// <param name="Open">For each open operation, what had been returned when it began.</param>
    /// <param name="Broken">By property, the latest answer that broke it.</param>
    public sealed record Answers(Map<string, Highest> Keys, Map<(Address, long), Highest> Open, Map<string, string> Broken)
    {
        internal Answers Asked((Address, long) operation, string key) =>
            this with { Open = Open.Set(operation, Keys.FindOr(key, new Highest(key, VersionTag.Zero, VersionTag.Zero))) };

        internal Answers Ended((Address, long) operation, QuorumReply? reply)
        {
            var (before, after) = (Open[operation], this with { Open = Open.Remove(operation) });
            if (reply is not { Copy.Version: var version })
            {
                return after;
            }

            var now = Keys.FindOr(before.Key, before);
            now = reply.IsWrite ? now with { Written = Later(now.Written) } : now with { Read = Later(now.Read) };
            var broken = before.Written.IsAfter(version) ? Broken.Set(reply.IsWrite ? NoLostUpdate : NoStaleRead, Why(before.Written, "written")) : Broken;
            broken = !reply.IsWrite && before.Read.IsAfter(version) ? broken.Set(ReadsNeverGoBack, Why(before.Read, "read")) : broken;
            return after with { Keys = Keys.Set(now.Key, now), Broken = broken };

            VersionTag Later(VersionTag known) => version.IsAfter(known) ? version : known;

            string Why(VersionTag known, string how) =>
                $"a {(reply.IsWrite ? "write" : "read")} of {before.Key} got version {version} after version {known} had been {how}";
        }
    }
}
