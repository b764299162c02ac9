using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// A list carries its own history: the longest read gives the order of versions (Kingsbury and Alvaro 2020). Committed appends that it
/// lacks come later, in an unknown order.
/// </summary>
internal sealed class ListVersions(Evidence evidence, List<KeyAccess> accesses) : KeyVersions(evidence, accesses)
{
    private KeyAccess?[] _order = [];

    /// <summary>How many elements two lists begin with. Reads from a file are mostly slices of one array.</summary>
    public static int CommonLength(Seq<string> one, Seq<string> other)
    {
        var common = one.Extends(other) || other.Extends(one) ? Math.Min(one.Count, other.Count) : 0;
        var elements = one.Span;
        var others = other.Span;
        while (common < elements.Length && common < others.Length && elements[common] == others[common])
        {
            common++;
        }

        return common;
    }

    public override void CheckReads()
    {
        var writes = WritesByValue(initial: null);
        if (Reads.MaxBy(read => read.Step.Elements.Count) is not { } longest)
        {
            return;
        }

        _order = AppendsOf(longest, writes);
        foreach (var read in Reads)
        {
            var elements = read.Step.Elements.Span;
            var common = CommonLength(read.Step.Elements, longest.Step.Elements);
            var appends = common == elements.Length ? _order.AsSpan(0, common) : AppendsOf(read, writes);
            read.Source = appends.IsEmpty ? null : appends[^1];
            if (common < elements.Length)
            {
                Report(
                    "incompatible-order", IsolationLevel.ReadCommitted, $"{read.Cite(common)} and {longest.Cite(common)}: the lists disagree at element {common + 1}.");
            }
            else if (appends.IsEmpty || read.Source is not null)
            {
                AddReader(read);
            }

            CheckOwnSteps(read, appends);
        }
    }

    public override void AddDependencies()
    {
        AddReadDependencies();
        KeyAccess? last = null;
        var readers = InitialReaders;
        var seen = new HashSet<KeyAccess>(_order.Length);
        CheckLostUpdate(readers);
        foreach (var append in _order)
        {
            if (append is null || !Evidence.IsCommitted(append.Txn) || !seen.Add(append))
            {
                continue;
            }

            Add(last, append, DependencyKind.WriteWrite);
            readers?.ForEach(read => Add(read, append, DependencyKind.ReadWrite));
            (last, readers) = (append, append.Readers);
            CheckLostUpdate(readers);
        }

        var unseen = Writes.FindAll(append => IsInstalled(append) && !seen.Contains(append));
        unseen.ForEach(append => Add(last, append, DependencyKind.WriteWrite));
        AddAntiDependencies(readers, unseen);
        LeaveToSearch(unseen.ConvertAll(append => new VersionRun(append, append)));
    }

    /// <summary>The append of each element; null where there is none.</summary>
    private KeyAccess?[] AppendsOf(KeyAccess read, Dictionary<string, KeyAccess> writes)
    {
        var appends = new KeyAccess?[read.Step.Elements.Count];
        var seen = new Dictionary<KeyAccess, int>(appends.Length);
        KeyAccess? aborted = null;
        for (var i = 0; i < appends.Length; i++)
        {
            if ((appends[i] = Resolve(read, read.Step.Elements[i], writes, i)) is not { } append)
            {
                continue;
            }

            if (!seen.TryAdd(append, i))
            {
                Report("duplicate-elements", IsolationLevel.ReadUncommitted, $"{append} once, yet {read.Cite(seen[append], i)}, which has it twice.");
            }

            if (append.PreviousWrite is { } previous && !seen.ContainsKey(previous) && !Evidence.Has("incompatible-order"))
            {
                var late = read.Step.Elements.Span.IndexOf(previous.Step.Value!);
                Report("incompatible-order", IsolationLevel.ReadCommitted, $"{previous} and then {Again(append)}, yet {read.Cite(i, Math.Max(i, late))}.");
            }

            if (Evidence.IsAborted(append.Txn))
            {
                aborted = append;
            }
            else if (aborted is not null)
            {
                Report("dirty-update", IsolationLevel.ReadCommitted, $"{aborted} and aborted, yet {append} on top of that: {read.Cite(seen[aborted], i)}.");
            }
        }

        return appends;
    }

    /// <summary>A read is the transaction's previous read, if any, followed by its appends since.</summary>
    private void CheckOwnSteps(KeyAccess read, ReadOnlySpan<KeyAccess?> appends)
    {
        for (var i = 0; read.FinalWrite?.Number > read.Number && i < appends.Length; i++)
        {
            CheckNotFromFuture(read, appends[i], i);
        }

        var rest = read.Step.Elements.Span;
        var earlier = read.Previous;
        for (; earlier is { IsRead: false } && !rest.IsEmpty && rest[^1] == earlier.Step.Value; earlier = earlier.Previous)
        {
            rest = rest[..^1];
        }

        if (earlier is not null && !(earlier.IsRead && rest.SequenceEqual(earlier.Step.Elements.Span)))
        {
            ReportInternal(earlier, read, earlier.IsRead ? rest.CommonPrefixLength(earlier.Step.Elements.Span) : rest.Length - 1);
        }
    }
}
