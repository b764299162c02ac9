using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>The workloads by their names.</summary>
public static class ProgramWorkloads
{
    public const string Usual = "lin-kv";

    private static readonly OrderedDictionary<string, Func<WorkloadOptions, ProgramWorkload>> Known = new()
    {
        ["echo"] = options => new EchoWorkload(options),
        ["unique-ids"] = options => new UniqueIdsWorkload(options),
        ["broadcast"] = options => new BroadcastWorkload(options),
        ["g-set"] = options => new SetWorkload(options),
        ["g-counter"] = options => new CounterWorkload(options, mayShrink: false),
        ["pn-counter"] = options => new CounterWorkload(options, mayShrink: true),
        ["kafka"] = options => new KafkaWorkload(options),
        [Usual] = options => new LinKvWorkload(options),
        ["txn-list-append"] = options => new TxnWorkload(options, TxnStepKind.Append),
        ["txn-rw-register"] = options => new TxnWorkload(options, TxnStepKind.Write),
    };

    public static IEnumerable<string> Names => Known.Keys;

    /// <exception cref="BadInput">There is no such workload, or an option does not fit it.</exception>
    public static ProgramWorkload Of(WorkloadOptions options) => Known.TryGetValue(options.Name, out var make)
        ? make(options)
        : throw new BadInput(Suggest.Unknown("workload", options.Name, Names));
}
