namespace ActorLab.Exhibits.Etcd;

/// <summary>The role gives up before the caller, who then hears whether the call took effect. A deadline cannot tell that.</summary>
/// <param name="OfRole">How long the client role tries.</param>
/// <param name="OfCall">How long the call waits for that role's answer.</param>
internal readonly record struct CallLimits(TimeSpan OfRole, TimeSpan OfCall)
{
    /// <summary>The role counts ticks, so each pause of a busy node makes it later. A longer wait needs a longer reserve.</summary>
    private const double ShareOfRole = 0.9;

    private static readonly TimeSpan WithoutDeadline = TimeSpan.FromSeconds(5);

    /// <param name="deadline">The caller's; <see cref="DateTime.MaxValue"/> for none.</param>
    /// <param name="now">On the same clock.</param>
    public static CallLimits Of(DateTime deadline, DateTime now)
    {
        var wanted = deadline == DateTime.MaxValue ? WithoutDeadline : (deadline - now) * ShareOfRole;
        var ofRole = TimeSpan.FromTicks(Math.Clamp(wanted.Ticks, 0, KvRequest.MostLimit.Ticks));
        return new(ofRole, ofRole / ShareOfRole);
    }
}
