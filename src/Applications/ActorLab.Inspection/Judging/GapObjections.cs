namespace ActorLab.Inspection;

/// <summary>
/// Looks for evidence that the program or its settings brought about what looks like a known gap of Akka. Each method returns that
/// evidence as a clause, or null if there is none. The caller keeps other threads out.
/// </summary>
/// <param name="views">What the nodes have reported.</param>
/// <param name="isDisturbed">Whether a fault has struck.</param>
public sealed class GapObjections(MemberViews views, Func<bool> isDisturbed)
{
    /// <summary>A node that was held up disturbs the others until their resolvers have waited, decided and removed it.</summary>
    private const int StableAftersOfEffect = 3;

    /// <summary>Against any gap between these times: on some node, Akka did not run at its usual pace.</summary>
    public string? ToAnyGap(long from, long to)
    {
        foreach (var view in views.All.Where(view => view.Settings is not null))
        {
            var since = from - (StableAftersOfEffect * (long)view.Settings!.StableAfter.TotalMicroseconds);
            var trouble = view.Settings.SlowsCluster ?? view.HoldUps.Find(one => one.To >= since && one.From <= to).What;
            if (trouble is not null && !(view.EndedAt < since))
            {
                return $"on {view.Host}, {trouble}";
            }
        }

        return null;
    }

    /// <summary>Against a resolver that is late through no fault of the program.</summary>
    public string? ToLateResolver(ResolverDowning downing, long to)
    {
        var (member, by, at, _) = downing;
        if (member.Settings is null || by.Settings is null)
        {
            return "a node has not reported its settings";
        }

        if (new[] { member, by }.FirstOrDefault(view => view.Settings!.DelaysStop is not null) is { } delayed)
        {
            return $"on {delayed.Host}, {delayed.Settings!.DelaysStop}";
        }

        if (member.Settings.Resolver != by.Settings.Resolver)
        {
            return $"{member.Host} and {by.Host} have different settings for their resolvers or failure detectors";
        }

        if (member.Settings.UsesLease && !(member.WokeAt > at - member.Settings.StableAfter.TotalMicroseconds))
        {
            return "the resolvers depend on the program's lease";
        }

        var hadFault = isDisturbed() || views.All.Any(view => view.EndedAt is not null || view.WokeAt is not null);
        return ToAnyGap(at, to) ?? (hadFault ? null : "no fault had struck");
    }

    /// <summary>Against a node that is kept outside through no fault of the program.</summary>
    public string? ToStuckJoiner(MemberView joiner, long now) => joiner.Settings switch
    {
        null => $"{joiner.Host} has not reported its settings",
        { DelaysJoin: { } setting } => $"on {joiner.Host}, {setting}",
        _ => ToAnyGap(now - (long)joiner.Uptime.TotalMicroseconds, now),
    };
}
