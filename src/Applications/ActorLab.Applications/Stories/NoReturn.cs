namespace ActorLab.Applications;

/// <summary>How many runs still fail when they follow the failing one up to a time, and go on under other seeds.</summary>
/// <param name="At">Microseconds from the start of the storm.</param>
/// <param name="Failed">How many of them.</param>
public sealed record Fork(long At, int Failed);

/// <summary>Where a failure was decided.</summary>
/// <param name="Forks">By time. The first is at the start of the storm.</param>
public sealed record NoReturn(IReadOnlyList<Fork> Forks)
{
    public const int Seeds = 6;

    /// <summary>The first time from which the failure is all but certain; null if it is so from the start, or never.</summary>
    public long? At => Forks.FirstOrDefault(IsDoomed) is { } first && first != Forks[0] ? first.At : null;

    public string Sentence => (Forks.FirstOrDefault(IsDoomed), At) switch
    {
        (null, _) => "The run was not decided before the last step that was tried.",
        (var first, null) => $"The order of steps hardly matters: {first.Failed} of {Seeds} other schedules fail too.",
        (var first, var at) => $"{first.Failed} of {Seeds} schedules that part from this run after the marked step fail too. "
            + $"Before that step, {Forks.Last(one => one.At < at).Failed} of {Seeds} fail.",
    };

    public static bool IsDoomed(Fork fork) => fork.Failed >= Seeds - 1;
}
