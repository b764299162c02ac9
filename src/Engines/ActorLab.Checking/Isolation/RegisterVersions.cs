namespace ActorLab.Checking;

/// <summary>
/// A register forgets its past. All that is known of its version order is that the initial value comes first and that a write follows
/// what its transaction read.
/// </summary>
internal sealed class RegisterVersions(Evidence evidence, List<KeyAccess> accesses, string? initial, Overwrites overwrites)
    : KeyVersions(evidence, accesses)
{
    public override void CheckReads()
    {
        var writes = WritesByValue(initial);
        foreach (var read in Reads)
        {
            var isInitial = read.Step.Value == initial;
            read.Source = isInitial ? null : Resolve(read, read.Step.Value, writes);
            if (isInitial || read.Source is not null)
            {
                AddReader(read);
            }

            CheckNotFromFuture(read, read.Source);
            if (read.Previous is { } earlier && earlier.Step.Value != read.Step.Value)
            {
                ReportInternal(earlier, read);
            }
        }
    }

    public override void AddDependencies()
    {
        AddReadDependencies();
        AddOverwrites();
        var installed = Writes.FindAll(IsInstalled);
        CheckLostUpdate(InitialReaders);
        AddAntiDependencies(InitialReaders, installed);
        foreach (var write in installed)
        {
            if (write.Readers is { Count: > 1 } readers)
            {
                CheckLostUpdate(readers);
                AddAntiDependencies(readers, [.. readers.Select(read => read.FinalWrite).OfType<KeyAccess>()]);
            }
        }

        LeaveToSearch(installed.FindAll(write => write.First.Source is null).ConvertAll(RunFrom));
    }

    private void AddOverwrites()
    {
        foreach (var read in overwrites == Overwrites.None ? [] : Reads)
        {
            if (read.Source is not { } other || other.Txn == read.Txn || !Evidence.IsCommitted(other.Txn))
            {
                continue;
            }

            if (read.FinalWrite is { } last && last.Number > read.Number
                && (overwrites == Overwrites.OfAllSteps || (read.Number == 0 && IsInstalled(other))))
            {
                Evidence.AddWitnessed(other.Before(last, DependencyKind.WriteWrite), read.Place);
            }

            if (overwrites == Overwrites.OfAllSteps && read.PreviousWrite is { } own)
            {
                Evidence.AddWitnessed(own.Before(other, DependencyKind.WriteWrite), read.Place);
            }
        }
    }

    /// <summary>From snapshot isolation up, nothing comes between the version that a transaction read and the one that it wrote.</summary>
    private static VersionRun RunFrom(KeyAccess first)
    {
        var last = first;
        while (last.Readers?.Find(read => read.Number == 0 && read.FinalWrite is not null) is { } update)
        {
            last = update.FinalWrite!;
        }

        return new VersionRun(first, last);
    }
}
