using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Keeps loops out of a story: of the acts of the user's methods, it picks those that say something new.</summary>
internal static class CodeSelection
{
    /// <summary>A line of background code that has more news than this is busy with other things.</summary>
    private const int MaxNews = 8;

    /// <summary>So many tries of one thing are told one by one.</summary>
    private const int MaxAlike = 3;

    public static bool IsOfCode(Act act) => act.Call is not null || act.Kind is ActKind.Failure or ActKind.Throw;

    /// <summary>Of code that no operation has led to: each act that differs from the last at its line, as when a poll finds work.</summary>
    /// <param name="all">In their order, from the start of the run.</param>
    /// <param name="isInTime">Whether an act is within the time of the story.</param>
    public static IEnumerable<Act> News(IEnumerable<Act> all, Func<Act, bool> isInTime) =>
        from act in all
        where IsOfCode(act) && act is { Operation: null, Actor: "", Call: not { HasSentSql: true } } // SqlStory picks those
        group act by (act.Node, act.Source, act.Kind, act.Call?.IsRequest) into line
        let news = Changes([.. line]).Where(isInTime).ToList()
        where news.Count <= MaxNews
        from act in news
        select act;

    /// <summary>Removes the request of a call that has made only one, because the call says the same.</summary>
    public static void RemoveSingleRequests(HashSet<Act> acts)
    {
        var ofCalls = acts.Where(act => act is { Call.IsRequest: true, Cause.Kind: ActKind.Call } && acts.Contains(act.Cause));
        acts.ExceptWith([.. ofCalls.GroupBy(act => act.Cause).Where(tries => tries.Count() == 1).Select(tries => tries.First())]);
    }

    /// <summary>Removes what one operation does again and again, such as asking for a lock.</summary>
    /// <param name="acts">In their order.</param>
    /// <returns>For each act that stays in the place of others, how many those are.</returns>
    public static Dictionary<Act, int> RemoveRepeats(List<Act> acts)
    {
        var repeats = new Dictionary<Act, int>();
        var removed = new HashSet<Act>();
        var groups = acts.Where(act => IsOfCode(act) && act.Operation is not null)
            .GroupBy(act => (act.Operation, act.Node, act.Source, CallWords.Of(act)));
        foreach (var alike in groups.Where(one => one.Count() > MaxAlike))
        {
            repeats[alike.First()] = alike.Count() - 1;
            removed.UnionWith(alike.Skip(1));
        }

        acts.RemoveAll(removed.Contains);
        return repeats;
    }

    private static IEnumerable<Act> Changes(List<Act> line) =>
        line.Where((act, place) => place == 0 || CallWords.Of(act) != CallWords.Of(line[place - 1]));
}
