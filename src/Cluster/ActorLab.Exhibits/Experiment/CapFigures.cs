using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <summary>An update and what became of it.</summary>
/// <param name="At">When it began, in seconds.</param>
/// <param name="Millis">How long its read and its write took together.</param>
/// <param name="Side">Where it was made.</param>
/// <param name="IsInCut">Whether it counts for the table.</param>
/// <param name="Outcome">How it ended.</param>
/// <param name="IsStale">Its read missed the last acknowledged update of the cart.</param>
/// <param name="IsLost">It was acknowledged, and its item is missing at the end.</param>
internal sealed record CapSample(double At, double Millis, Side Side, bool IsInCut, Outcome Outcome, bool IsStale, bool IsLost)
{
    internal double Ended => At + (Millis / 1000);
}

/// <summary>The updates on one side while the links were cut. The recovery is null if the run ended before it.</summary>
internal sealed record SideFigures(Side Side, int Attempted, int Answered, int Refused, int Unknown, int StaleReads, int LostUpdates, double? RecoverySeconds)
{
    /// <param name="side">Which one.</param>
    /// <param name="samples">All of that side, in the order in which they began.</param>
    /// <param name="healed">When the cut ended.</param>
    public static SideFigures Of(Side side, List<CapSample> samples, double healed)
    {
        var cut = samples.FindAll(one => one.IsInCut);
        return new SideFigures(
            side, cut.Count, Count(Outcome.Ok), Count(Outcome.Failed), Count(Outcome.Unknown), cut.Count(one => one.IsStale), cut.Count(one => one.IsLost),
            RecoveryOf(samples, healed));

        int Count(Outcome outcome) => cut.Count(one => one.Outcome == outcome);
    }

    /// <summary>Until the first of a whole round of fresh answers. A failure after that is no longer blamed on the cut.</summary>
    private static double? RecoveryOf(List<CapSample> samples, double healed)
    {
        double? goodSince = null;
        foreach (var sample in samples)
        {
            goodSince = sample is { Outcome: Outcome.Ok, IsStale: false } ? goodSince ?? Math.Max(healed, sample.Ended) : null;
            if (goodSince is { } since && sample.At >= since + CartLoad.RoundSeconds)
            {
                return Math.Round(since - healed, 2);
            }
        }

        return null;
    }
}

/// <summary>What a cut did to one store. The verdict is on its whole history, both sides together.</summary>
internal sealed record CapFigures(string Store, VerdictKind Verdict, IReadOnlyList<SideFigures> Sides, IReadOnlyList<CapSample> Samples)
{
    private static readonly LinearizabilityOptions Limits = new() { TimeLimit = TimeSpan.FromSeconds(20) };

    public string Sentence
    {
        get
        {
            var (attempted, failed) = (Sides.Sum(side => side.Attempted), Sides.Sum(side => side.Attempted - side.Answered));
            var gaveUp = (failed > 0, Verdict) switch
            {
                (true, VerdictKind.Violated) => "consistency and some availability",
                (false, VerdictKind.Violated) => "consistency",
                (true, _) => "availability",
                _ => "nothing that this run could show",
            };
            var answers = failed == 0 ? $"all {attempted} updates"
                : string.Join(" and ", Sides.Select(side => $"{side.Answered} of {side.Attempted} updates on the {CapView.NameOf(side.Side)} side"));
            return $"It gave up {gaveUp}: during the partition it answered {answers}, with {Counted.Of(Sides.Sum(side => side.StaleReads), "stale read")} "
                + $"and {Counted.Of(Sides.Sum(side => side.LostUpdates), "lost update")}.";
        }
    }

    /// <param name="store">Its name.</param>
    /// <param name="merges">See <see cref="StoreClient.Merges"/>.</param>
    /// <param name="updates">In the order of their items.</param>
    /// <param name="kept">The items of all carts at the end.</param>
    /// <param name="healed">When the cut ended.</param>
    public static CapFigures Of(string store, bool merges, IReadOnlyList<CartUpdate> updates, Set<int> kept, double healed)
    {
        var samples = SamplesOf(updates, kept.Contains);
        var history = new History([.. updates.SelectMany(update => OperationsOf(update, merges)).OrderBy(operation => operation.InvokedAt)]);
        return new CapFigures(
            store, LinearizabilityChecker.Check(history, ValueModel.KeyValue, Limits).Verdict,
            [.. Enum.GetValues<Side>().Select(side => SideFigures.Of(side, [.. samples.Where(one => one.Side == side).OrderBy(one => one.At)], healed))],
            samples);
    }

    public static List<CapSample> SamplesOf(IEnumerable<CartUpdate> updates, Func<int, bool> isKept)
    {
        var lastAcknowledged = new Dictionary<string, int>();
        var samples = new List<CapSample>();
        foreach (var update in updates)
        {
            var (visit, read, _) = update;
            var isStale = read.Reply.Outcome == Outcome.Ok && lastAcknowledged.TryGetValue(visit.Cart, out var last) && !read.Reply.Items.Contains(last);
            samples.Add(new CapSample(
                Math.Round(read.Began, 3), Math.Round((update.Ended - read.Began) * 1000, 2), visit.Side, visit.IsInCut, update.Outcome, isStale,
                IsLost: update.Outcome == Outcome.Ok && !isKept(visit.Item)));
            if (update.Outcome == Outcome.Ok)
            {
                lastAcknowledged[visit.Cart] = visit.Item;
            }
        }

        return samples;
    }

    /// <summary>An owner adds items in rising order, so adding to a set is appending to its text.</summary>
    private static IEnumerable<HistoryOperation> OperationsOf(CartUpdate update, bool merges)
    {
        var ((item, cart, _, _), read, write) = update;
        return write is null ? [] :
        [
            Operation(1, read, new ObjectCommand.Read(), new ObjectReply.Value(Text(read.Reply.Items))),
            Operation(2, write, merges ? new ObjectCommand.Append(Text([item])) : new ObjectCommand.Write(Text(read.Reply.Items.Add(item))), ObjectReply.Ok),
        ];

        HistoryOperation Operation(int step, TimedCall call, ObjectCommand command, ObjectReply reply) => new(
            new Address(new NodeId(cart), "owner"), (2L * item) + step, command with { Key = cart }, (long)(call.Began * 1e6), (long)(call.Ended * 1e6),
            call.Reply.Outcome, call.Reply.Outcome == Outcome.Ok ? reply : null);

        static string Text(Set<int> items) => string.Concat(items.Select(one => $"{one} "));
    }
}
