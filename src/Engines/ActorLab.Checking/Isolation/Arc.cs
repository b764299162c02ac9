namespace ActorLab.Checking;

/// <summary>A step, by the index of its transaction in the history and its own among the steps.</summary>
public readonly record struct StepPlace(int Txn, int Index)
{
    public Arc Before(StepPlace later, DependencyKind kind) => new(Txn, later.Txn, kind, Index, later.Index);
}

/// <summary>
/// A <see cref="Dependency"/> with the indexes of its steps. A history has millions, and this is half the size and nothing that the
/// garbage collector has to follow.
/// </summary>
public readonly record struct Arc(int From, int To, DependencyKind Kind, int Earlier = Arc.NoStep, int Later = Arc.NoStep)
{
    public const int NoStep = -1;
}

/// <summary>Versions of one key that follow each other directly, because each writer read the version before its own.</summary>
/// <param name="first">The write of the first.</param>
/// <param name="last">The write of the last.</param>
internal sealed class VersionRun(KeyAccess first, KeyAccess last)
{
    private readonly StepPlace[] _readers = last.Readers is { } readers ? [.. readers.Select(read => read.Place)] : [];

    public StepPlace First { get; } = first.Place;

    public StepPlace Last { get; } = last.Place;

    /// <summary>How many dependencies arise if this run comes before another.</summary>
    public int Arcs => _readers.Length + 1;

    /// <summary>One of those dependencies.</summary>
    public Arc Before(VersionRun later, int arc) =>
        arc == 0 ? Last.Before(later.First, DependencyKind.WriteWrite) : _readers[arc - 1].Before(later.First, DependencyKind.ReadWrite);
}
