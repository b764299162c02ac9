using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The acts that bear on a failure: all that the culprits caused, the lives of the actors they met, the news of background code, and
/// streams and services that have ended.
/// </summary>
internal sealed class ActSelection
{
    /// <summary>An actor that gets more messages than this from no operation has a timer, which would fill the story.</summary>
    private const int MaxUncaused = 8;

    private const long SameMomentMicros = 1_000_000;

    private readonly TimeSpan _began;

    /// <param name="all">In their order.</param>
    /// <param name="began">When the storm began, on their clock.</param>
    /// <param name="culprits">See <see cref="Culprits.Of"/>.</param>
    /// <param name="until">The last moment to tell, from the start of the storm.</param>
    public ActSelection(IReadOnlyList<Act> all, TimeSpan began, IEnumerable<HistoryOperation> culprits, long until)
    {
        _began = began;
        All = all;
        var during = all.Where(act => act.At >= began && TimeOf(act) <= until).ToList();
        var roots = new HashSet<Act>();
        foreach (var operation in culprits)
        {
            var call = Culprits.CallOf(operation);
            var root = during.Where(act => act.Kind == ActKind.Operation && !roots.Contains(act) && IsOf(act, call)
                    && Math.Abs(TimeOf(act) - operation.InvokedAt) < SameMomentMicros)
                .OrderBy(act => Twins.PlaceOf(act.Node) != operation.Client.Node.Name)
                .ThenBy(act => Math.Abs(TimeOf(act) - operation.InvokedAt)).FirstOrDefault();
            if (root is not null)
            {
                roots.Add(root);
            }
        }

        // An answer that has gone astray brings in the turn that sent it.
        var strays = during.Where(act => act.Question?.Operation is { } asker && roots.Contains(asker)).Select(act => act.Operation);
        roots.UnionWith([.. strays.OfType<Act>()]);
        var caused = during.Where(act => act.Operation is { } root && roots.Contains(root)).ToHashSet();
        var actors = caused.Select(act => act.Actor).Where(name => name.Length > 0).ToHashSet();
        var others = during.Where(act => act.Operation is null && actors.Contains(act.Actor)).ToLookup(act => act.Kind == ActKind.Life);
        caused.UnionWith(others[true]);
        caused.UnionWith(others[false].GroupBy(act => act.Actor).Where(same => same.Count() <= MaxUncaused).SelectMany(same => same));

        caused.UnionWith(CodeSelection.News(all, act => act.At >= began && TimeOf(act) <= until));

        // No operation need lead to a stream or a service, and one that has ended before the storm is missing in it too.
        var ends = all.Where(act => IsEndForGood(act) && TimeOf(act) <= until).ToList();
        caused.UnionWith(ends.Concat(ends.Select(end => end.Cause).OfType<Act>()));
        CodeSelection.RemoveSingleRequests(caused);
        List<Act> told = [.. all.Where(caused.Contains)];
        Repeats = CodeSelection.RemoveRepeats(told);
        Told = told;
    }

    /// <summary>For each act that is told in the place of others, how many those are.</summary>
    public IReadOnlyDictionary<Act, int> Repeats { get; }

    public IReadOnlyList<Act> All { get; }

    /// <summary>In their order.</summary>
    public IReadOnlyList<Act> Told { get; }

    /// <summary>Whether it is the failure of a stream, or the return of a background service after an exception.</summary>
    public static bool IsEndForGood(Act act) => act is { Kind: ActKind.Life, Actor: "" or TracedStreams.Name };

    /// <summary>In microseconds from the start of the storm.</summary>
    public long TimeOf(Act act) => (act.At - _began).Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Whether both begin with the same function and key. The history spells some values in its own way.</summary>
    private static bool IsOf(Act root, string call) =>
        call.Split(' ') is var words && root.Text.Split(' ') is var own && words[0] == own[0]
        && (words.Length == 1 || own.Contains(words[1]) || words[0] is "transfer" or "check");
}
