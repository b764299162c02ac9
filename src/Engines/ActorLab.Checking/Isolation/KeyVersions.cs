using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Infers what the accesses to one key say about its versions. This is the part that lists and registers share.</summary>
internal abstract class KeyVersions(Evidence evidence, List<KeyAccess> accesses)
{
    public const string IntermediateRead = "G1b";
    public const string FutureRead = "future-read";
    public const string LostUpdate = "lost-update";

    public bool IsWritten => Writes.Count > 0;

    protected Evidence Evidence => evidence;

    protected List<KeyAccess> Reads { get; } = accesses.FindAll(access => access.IsRead);

    protected List<KeyAccess> Writes { get; } = accesses.FindAll(access => !access.IsRead);

    protected List<KeyAccess> InitialReaders { get; } = [];

    /// <summary>Finds the writer of everything that was read, and reports reads that are wrong in any version order.</summary>
    public abstract void CheckReads();

    public abstract void AddDependencies();

    /// <exception cref="UnjudgeableHistory">A value does not identify its writer.</exception>
    protected Dictionary<string, KeyAccess> WritesByValue(string? initial)
    {
        const string Rule = "Each value can be written to a key only once, or a read would not identify its writer.";
        var writes = new Dictionary<string, KeyAccess>(Writes.Count, StringComparer.Ordinal);
        foreach (var write in Writes)
        {
            if (write.Step.Value is not { } value || value == initial)
            {
                throw new UnjudgeableHistory(write.Txn, $"{write}, which looks like the initial state. {Rule}");
            }

            if (!writes.TryAdd(value, write))
            {
                throw new UnjudgeableHistory(write.Txn, $"{write}, as {Anomaly.NameOf(writes[value].Txn)} already had. {Rule}");
            }
        }

        return writes;
    }

    /// <summary>The write of a value that was read; null if there is none. The position is that of the value in a list.</summary>
    protected KeyAccess? Resolve(KeyAccess read, string? value, Dictionary<string, KeyAccess> writes, int position = 0)
    {
        if (value is null || !writes.TryGetValue(value, out var write))
        {
            Report(Anomaly.GarbageRead, IsolationLevel.ReadUncommitted, $"{read.Cite(position)}, but no transaction wrote {TxnStep.Short(value)} to that key.");
            return null;
        }

        if (evidence.IsAborted(write.Txn))
        {
            Report("G1a", IsolationLevel.ReadCommitted, $"{write} and aborted, yet {read.Cite(position)}.", "aborted read");
        }

        return write;
    }

    protected void CheckNotFromFuture(KeyAccess read, KeyAccess? write, int position = 0)
    {
        if (write?.Txn == read.Txn && write.Number > read.Number)
        {
            Report(FutureRead, IsolationLevel.ReadCommitted, $"{read.Cite(position)}, and only then {Again(write)}.");
        }
    }

    /// <summary>The position is that of the first element of a list that is not as expected.</summary>
    protected void ReportInternal(KeyAccess earlier, KeyAccess read, int position = 0) => Report(
        "internal", IsolationLevel.SnapshotIsolation, $"{earlier.Cite(position)} and then {Again(read, position)}, which its own steps do not explain.",
        read.PreviousWrite is null ? "non-repeatable read" : null);

    /// <summary>Makes each read depend on the write that it saw.</summary>
    protected void AddReadDependencies()
    {
        foreach (var read in Reads)
        {
            if (read.Source is { } write && write.Txn != read.Txn && evidence.IsCommitted(write.Txn))
            {
                Add(write, read, DependencyKind.WriteRead);
                if (write.FinalWrite != write)
                {
                    Report(
                        IntermediateRead, IsolationLevel.ReadCommitted, $"{write} and then {Again(write.FinalWrite!)}, yet {read}.",
                        "intermediate read");
                }
            }
        }
    }

    /// <summary>Notes that a read saw the version of its source, or the initial one. Repeated reads and reads of own writes add nothing.</summary>
    protected void AddReader(KeyAccess read)
    {
        if (read.PreviousWrite is null && read.Source?.Txn != read.Txn)
        {
            var readers = read.Source is { } write ? write.Readers ??= [] : InitialReaders;
            if (readers.Count == 0 || readers[^1].Txn != read.Txn)
            {
                readers.Add(read);
            }
        }
    }

    /// <summary>At most one reader of a version may go on to write the key.</summary>
    protected void CheckLostUpdate(List<KeyAccess>? readers)
    {
        if (readers is { Count: > 1 } && readers.FindAll(read => read.Number == 0 && read.FinalWrite is not null) is [var one, var other, ..])
        {
            Report(
                LostUpdate, IsolationLevel.SnapshotIsolation,
                $"{one} and {Again(one.FinalWrite!)}; {other} and {Again(other.FinalWrite!)}. Both committed, though they started from the same version.");
        }
    }

    /// <summary>Orders the readers of a version before writes that are known to be later.</summary>
    protected void AddAntiDependencies(List<KeyAccess>? readers, List<KeyAccess> laterWrites)
    {
        if (readers is null || readers.Count == 0 || laterWrites.Count == 0)
        {
            return;
        }

        if (readers.Count == 1 || laterWrites.Count == 1)
        {
            readers.ForEach(read => AddAntiDependencies(read, laterWrites));
            return;
        }

        // Through the hub, a reader that also writes would depend on itself. Two of those already form a cycle, so the rest can go.
        var hub = evidence.NewHub();
        var writers = laterWrites.Select(write => write.Txn).ToHashSet();
        var direct = 0;
        foreach (var read in readers)
        {
            if (!writers.Contains(read.Txn))
            {
                evidence.Edges.Add(new Arc(read.Txn, hub, DependencyKind.ReadWrite, read.Place.Index));
            }
            else if (direct++ < 2)
            {
                AddAntiDependencies(read, laterWrites);
            }
        }

        laterWrites.ForEach(write => evidence.Edges.Add(new Arc(hub, write.Txn, DependencyKind.ReadWrite, Later: write.Place.Index)));
    }

    protected void Add(KeyAccess? earlier, KeyAccess later, DependencyKind kind)
    {
        if (earlier is not null && earlier.Txn != later.Txn)
        {
            evidence.Edges.Add(earlier.Before(later, kind));
        }
    }

    protected bool IsInstalled(KeyAccess write) => write.FinalWrite == write && evidence.IsCommitted(write.Txn);

    protected void LeaveToSearch(List<VersionRun> runs)
    {
        if (runs.Count > 1)
        {
            evidence.Unordered.Add([.. runs]);
        }
    }

    /// <summary>Keeps the first anomaly of each name. The transactions involved are those of the accesses in the summary.</summary>
    protected void Report(string name, IsolationLevel rulesOut, FormattableString summary, string? commonName = null)
    {
        if (!evidence.Has(name))
        {
            var cited = summary.GetArguments().Select(part => (part as KeyAccess)?.Cite() ?? (part as Nameless)?.Cited ?? part).OfType<Citation>().ToSeq();
            evidence.Anomalies.Add(new Anomaly(name, rulesOut, FormattableString.Invariant(summary), [.. cited.Select(one => one.Transaction).Distinct().Order()])
            {
                CommonName = commonName,
                Cited = cited,
            });
        }
    }

    /// <summary>In a summary, a further step of the transaction that was just named.</summary>
    protected static object Again(KeyAccess access, params ReadOnlySpan<int> positions) => new Nameless(access.Cite(positions));

    private void AddAntiDependencies(KeyAccess read, List<KeyAccess> laterWrites) => laterWrites.ForEach(write => Add(read, write, DependencyKind.ReadWrite));

    private sealed record Nameless(Citation Cited)
    {
        public override string ToString() => Cited.Step.ToString(Cited.Positions);
    }
}
