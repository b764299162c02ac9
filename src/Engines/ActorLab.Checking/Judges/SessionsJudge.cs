using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Terry and others, "Session Guarantees for Weakly Consistent Replicated Data", 1994, for registers whose writes have unique values. A
/// history does not say in which order the store has put the writes. But each guarantee makes two operations of a session a demand that
/// one value is older than another. Some order meets all demands unless they form a cycle.
/// </summary>
internal sealed class SessionsJudge() : PlainJudge("sessions", "Each process reads its own writes, and never goes back to an older value.")
{
    private const string Yours = "Read Your Writes", Reads = "Monotonic Reads", Writes = "Monotonic Writes";
    private const string WriteRead = "write-read", ReadRead = "read-read";

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare(WriteRead, ReadRead, "write-write");
        var written = WrittenIn(operations);
        FindImpossibleReads(operations, findings);
        var demands = new List<Demand>();
        foreach (var session in operations.Where(one => one.IsOk).GroupBy(one => one.Operation.Client))
        {
            demands.AddRange(DemandsOf([.. session], written));
        }

        findings.Count(WriteRead, demands.Count(demand => demand.Guarantee == Yours));
        findings.Count(ReadRead, demands.Count(demand => demand.Guarantee == Reads));
        findings.Count("write-write", demands.Count(demand => demand.Guarantee == Writes));

        // Only a read can show that two writes are in the wrong order.
        findings.Judged(demands.Where(demand => !IsWrite(demand.Then)).DistinctBy(demand => demand.Then.Place).Count());
        demands.RemoveAll(demand => demand.Older == demand.Newer);
        foreach (var demand in demands.Where(demand => !written.Contains(demand.Newer) && findings.IsFirst(demand.Then)))
        {
            findings.Fault(
                demand.Then, $"{demand.Guarantee} is broken: {demand}, which no write of the history has written.", demand.First);
        }

        if (Joined(CycleIn(demands)) is [_, ..] cycle)
        {
            var guarantees = string.Join(" or ", cycle.Select(demand => demand.Guarantee).Distinct());
            findings.Fault(
                cycle.Select(demand => demand.Then).MaxBy(one => one.End),
                $"{guarantees} is broken, because no order of the writes fits: {SafeText.Shorten(string.Join("; ", cycle), 600)}.",
                cycle.SelectMany(demand => new PlainOperation?[] { demand.First, demand.Then }));
        }
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings)
    {
        if (findings[WriteRead] > 0 != findings[ReadRead] > 0)
        {
            findings.Doubt(findings[WriteRead] == 0
                ? $"No process read a key after writing it, so {Yours} was not tested."
                : $"No process read a key again after reading a written value, so {Reads} was not tested.");
        }

        return ("Some order of each key's writes fits what every session saw.", "No process read a key after writing or reading a value");
    }

    private static bool IsWrite(PlainOperation operation) => operation.F is "write" or "put";

    private static Edn ValueOf(PlainOperation operation) => IsWrite(operation) ? operation.Value : operation.Reply;

    /// <summary>The values that may have been written. Any other value is the initial one, and so older than these.</summary>
    private static HashSet<PlainId> WrittenIn(List<PlainOperation> operations)
    {
        var written = new HashSet<PlainId>();
        foreach (var operation in operations.Where(one => one.F is not ("read" or "get")))
        {
            if (!IsWrite(operation))
            {
                throw operation.Malformed("the checker sessions knows only read, write, get and put");
            }

            if (!operation.HasFailed && (operation.Value is Edn.Nil || !written.Add(operation.Value.Id())))
            {
                throw operation.Malformed($"each write of a key needs a value of its own, and {operation.Value.Brief()} is not one");
            }
        }

        return written;
    }

    /// <summary>A read returns the key's one initial value, or that of a write which has begun and has not failed.</summary>
    private static void FindImpossibleReads(List<PlainOperation> operations, PlainFindings findings)
    {
        var writes = operations.Where(one => IsWrite(one) && one.Value is not Edn.Nil).OrderBy(one => one.HasFailed)
            .DistinctBy(one => one.Value.Id()).ToDictionary(one => one.Value.Id());
        PlainOperation? initial = null;
        foreach (var read in operations.Where(one => one.IsOk && !IsWrite(one)).OrderBy(one => one.End))
        {
            if (!writes.TryGetValue(read.Reply.Id(), out var write))
            {
                initial ??= read;
                if (initial.Value.Reply.Id() != read.Reply.Id())
                {
                    Fault($"nobody wrote it, and {initial.Value.Who} had read {initial.Value.Reply.Brief()} as the initial value", initial);
                    return;
                }
            }
            else if (write.HasFailed || read.End < write.Start)
            {
                Fault($"the write of that value by {write.Who} {(write.HasFailed ? "failed" : "began only later")}", write);
                return;
            }

            void Fault(string why, PlainOperation? witness) =>
                findings.Fault(read, $"The read of {read.Reply.Brief()} by {read.Who} is impossible: {why}.", witness);
        }
    }

    /// <summary>Pairs each operation with the session's last write and last read that had ended when it began.</summary>
    private static IEnumerable<Demand> DemandsOf(List<PlainOperation> session, HashSet<PlainId> written)
    {
        var ended = new Queue<PlainOperation>(session.OrderBy(one => one.End));
        PlainOperation? lastWrite = null;
        PlainOperation? lastRead = null;
        foreach (var operation in session)
        {
            while (ended.Peek().End < operation.Start)
            {
                var earlier = ended.Dequeue();
                if (IsWrite(earlier))
                {
                    lastWrite = earlier;
                }
                else if (written.Contains(earlier.Reply.Id()))
                {
                    lastRead = earlier;
                }
            }

            if (lastWrite is { } write)
            {
                yield return new Demand(write, operation);
            }

            if (lastRead is { } read && !IsWrite(operation))
            {
                yield return new Demand(read, operation);
            }
        }
    }

    /// <summary>A depth-first search without recursion, since a path can be as long as the history. Empty without a cycle.</summary>
    private static List<Demand> CycleIn(List<Demand> demands)
    {
        var untried = demands.GroupBy(demand => demand.Older).ToDictionary(same => same.Key, same => new Queue<Demand>(same));
        var path = new List<Demand>();
        var places = new Dictionary<PlainId, int>();
        foreach (var start in untried.Keys)
        {
            do
            {
                var value = path.Count == 0 ? start : path[^1].Newer;
                places[value] = path.Count;
                if (untried.TryGetValue(value, out var left) && left.TryDequeue(out var next))
                {
                    path.Add(next);
                    if (places.TryGetValue(next.Newer, out var place))
                    {
                        return path[place..];
                    }
                }
                else
                {
                    places.Remove(value);
                    if (path.Count > 0)
                    {
                        path.RemoveAt(path.Count - 1);
                    }
                }
            }
            while (places.Count > 0);
        }

        return [];
    }

    /// <summary>Shortens a cycle: successive demands of one session are one, if their ends are a pair that a guarantee covers.</summary>
    private static List<Demand> Joined(List<Demand> cycle)
    {
        var joined = new List<Demand>();
        var earliest = cycle.Index().OrderBy(one => one.Item.First.Start).FirstOrDefault().Index;
        foreach (var demand in cycle.Skip(earliest).Concat(cycle.Take(earliest)))
        {
            if (joined is [.., var last] && last.First.Operation.Client == demand.Then.Operation.Client
                && last.First.End < demand.Then.Start && last.Older != demand.Newer
                && (IsWrite(last.First) || !IsWrite(demand.Then)))
            {
                joined[^1] = new Demand(last.First, demand.Then);
            }
            else
            {
                joined.Add(demand);
            }
        }

        return joined;
    }

    /// <summary>Two operations of one session. The value of the second must not be older than that of the first.</summary>
    private sealed record Demand(PlainOperation First, PlainOperation Then)
    {
        public PlainId Older { get; } = ValueOf(First).Id();

        public PlainId Newer { get; } = ValueOf(Then).Id();

        public string Guarantee => IsWrite(Then) ? Writes : IsWrite(First) ? Yours : Reads;

        public override string ToString() => $"{First.Who} {Deed(First)} and then {Deed(Then)}";

        private static string Deed(PlainOperation one) => $"{(IsWrite(one) ? "wrote" : "read")} {ValueOf(one).Brief()}";
    }
}
