using ActorLab.Agent;
using ActorLab.Inspection;
using static ActorLab.Applications.EffectComparison;

namespace ActorLab.Applications;

/// <summary>Finds the requests that have had more lasting effects than they have without faults, and goes back to the reason.</summary>
/// <param name="graph">Of the run that has failed.</param>
/// <param name="effects">Of the same run.</param>
/// <param name="comparison">Null if it has no faults. Then only equal effects of one operation count.</param>
internal sealed class ExtraEffects(CauseGraph graph, RunEffects effects, EffectComparison? comparison)
{
    private const int MaxOtherTurns = 4;

    private readonly TurnRows _rows = new(graph);

    public IEnumerable<Divergence> Find() =>
        from origin in effects.Origins
        from same in origin.Items.Where(effects.IsLasting).GroupBy(RunEffects.KeyOf)
        let divergence = Compare(origin, same.Key!, [.. same])
        where divergence is not null
        select divergence;

    private Divergence? Compare(OriginItems origin, EffectKey key, List<TraceItem> found)
    {
        var counterpart = comparison?.Run.CounterpartOf(origin.Origin);
        if (counterpart is null)
        {
            found = [.. found.GroupBy(item => (item.Actor, TextOf(item))).MaxBy(same => same.Count())!];
        }

        var usual = counterpart?.CountLasting(key) ?? 1;
        if (found.Count <= usual || (!origin.Origin.IsOperation && (counterpart is null || usual != 1)))
        {
            return null;
        }

        var extra = found[usual];
        var areEqual = found.TrueForAll(item => TextOf(item) == TextOf(extra));
        var subject = found.TrueForAll(item => item.Actor == extra.Actor) ? TraceRows.SubjectOf(extra) : key.Owner;
        var what = VerbOf(key, areEqual ? TurnRows.Shortened(TextOf(extra)) : TypeOf(key));
        var compared = counterpart is null ? "" : $"; {comparison!.Compared(origin.Origin, counterpart, usual)}";
        var times = (graph.Trace.Record.IsWhole ? "" : "at least ") + Times(found.Count);
        if (!areEqual && usual > 0)
        {
            times += found.Count > 2 ? ", among them" : ",";
            times += $" as {TurnRows.Shortened(TextOf(found[usual - 1]))} and as {TurnRows.Shortened(TextOf(extra))}";
        }

        var text = $"For {TurnRows.Shortened(origin.Origin.Text)}, {subject} {what} {times}{StoryRow.TextOf(extra.Sources)}";
        var headline = new StoryRow(extra.At, $"{text}{compared}.") { Sources = extra.Sources };
        return new Divergence(key.Owner, key.Kind, headline, () => CluesOf(origin, usual > 0 ? found[usual - 1] : null, extra))
        {
            Origin = origin,
        };
    }

    /// <summary>The ways to both effects part in some turn. What follows it on the second way has sent the request again.</summary>
    private IEnumerable<Clue> CluesOf(OriginItems origin, TraceItem? earlier, TraceItem extra)
    {
        var firstWay = earlier is null ? [] : graph.ChainOf(earlier).Reverse().ToList();
        var secondWay = graph.ChainOf(extra).Reverse().ToList();
        var first = firstWay.Except(secondWay).FirstOrDefault(IsSending);
        var again = earlier is null
            ? secondWay.FindLast(item => item.Taken?.Is(HopTraits.Timer) == true || CauseGraph.IsRecovery(item))
            : secondWay.Except(firstWay).FirstOrDefault(IsSending);
        if (first?.At > again?.At)
        {
            (first, again) = (again, first);
        }

        if (first is not null)
        {
            yield return _rows.ClueOf(ClueRank.Cause, first, again is null ? null : HoldUpOf(first, again.At));
        }

        foreach (var item in new[] { again, earlier, extra }.OfType<TraceItem>())
        {
            yield return _rows.FoldedClueOf(ClueRank.Cause, item, origin.Items);
        }

        // A new life may send again what the last one has sent, and need not send it in the same form.
        var senders = secondWay.Where(IsSending).Select(item => item.Actor).ToHashSet();
        var recovery = graph.Items.LastOrDefault(
            item => CauseGraph.IsRecovery(item) && senders.Contains(item.Actor) && item.At > first?.At && item.At <= extra.At);
        if (recovery is not null)
        {
            yield return _rows.ClueOf(ClueRank.Cause, recovery);
        }

        var others = secondWay.Except(firstWay).Where(TraceRows.HasRow).Select(graph.TurnOf).Distinct().Reverse().Take(MaxOtherTurns);
        foreach (var turn in others)
        {
            yield return _rows.FoldedClueOf(ClueRank.Background, turn, origin.Items);
        }

        static bool IsSending(TraceItem item) => item.Sent?.Is(HopTraits.Write) == false;
    }

    /// <summary>Says where a message, or what it has led to, was stuck or lost at the time when it was sent again.</summary>
    private string? HoldUpOf(TraceItem sending, long at)
    {
        var fates = new MessageFates(graph.Trace.Record.Until(at));
        var stuck =
            from item in graph.Items
            where item.Sent is not null && item.At >= sending.At && item.At < at && graph.ChainOf(item).Contains(sending)
            let clause = fates.MishapOf(item.Sent!)
            where clause is not null
            select item == sending ? clause
                : item.Sent!.Is(HopTraits.Write) ? $"the work is held up at a write of {item.Actor}: {clause}"
                : $"{item.Actor} has sent {TurnRows.LabelOf(item.Sent!)}, but {clause}";
        return stuck.FirstOrDefault() is { } reason ? $"at {StoryRow.TimeOf(at)}, {reason}" : null;
    }
}
