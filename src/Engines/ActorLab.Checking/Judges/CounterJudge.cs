using System.Numerics;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// A counter that starts at 0. A fresh read counts every add that was acknowledged before it began, and any of those that had begun when it
/// ended.
/// A history with final reads is that of an eventually consistent counter: only they have to be fresh.
/// </summary>
internal sealed class CounterJudge() : PlainJudge(
    "counter", "A read counts every acknowledged add, and otherwise only adds that may have happened.", "add", "read")
{
    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("acknowledged", "unknown", "reads", "fresh-reads", "wrong");
        var adds = operations.Where(one => one is { F: "add", HasFailed: false }).Select(add => (Add: add, Delta: DeltaOf(add))).ToList();
        var (begun, acknowledged) = (new Sums(adds, add => add.Start), new Sums(adds.Where(one => one.Add.IsOk), add => add.End));
        var unknown = new Lazy<Subsets>(() => new Subsets(adds.Where(one => !one.Add.IsOk).Select(one => one.Delta)));
        var reads = operations.FindAll(one => one is { F: "read", IsOk: true });
        var hasFinal = operations.Exists(one => one is { F: "read", Call.IsFinal: true });
        var (allAreFresh, hasEvidence) = (findings.Options.Strict ?? !hasFinal, false);
        foreach (var read in reads)
        {
            var isFresh = allAreFresh || (hasFinal ? read.Call.IsFinal : read.Place == reads[^1].Place);
            var (sure, possible) = (acknowledged.Before(isFresh ? read.Start : long.MinValue), begun.Before(read.End + 1));
            var (low, high) = (sure.Up + possible.Down, sure.Down + possible.Up);
            var value = read.Reply is Edn.Nil
                ? 0
                : read.Reply.Integer() ?? throw read.Malformed($"the answer is {read.Reply.Brief()}, not a whole number");
            var isInGap = value >= low && value <= high && isFresh && sure.Count == acknowledged.Count
                && !unknown.Value.Reach(value - sure.Up - sure.Down);
            var isWrong = value < low || value > high || isInGap;
            isWrong &= isFresh || findings.Minds("impossible");
            if (isWrong)
            {
                findings.Keep("wrong", read.Reply, read.Place);
            }

            hasEvidence |= sure.Count > 0 || isWrong;
            findings.Count("fresh-reads", isFresh ? 1 : 0);
            findings.Count("wrong", isWrong ? 1 : 0);
            if (isWrong && findings.IsFirst(read))
            {
                var why = isInGap
                    ? $"the acknowledged adds sum to {sure.Up + sure.Down}, and no choice of the unknown ones makes up the difference"
                    : low == high ? $"the adds before it sum to {low}"
                    : $"the adds that can have happened by then leave it between {low} and {high}";
                findings.Fault(read, $"{(read.Call.IsFinal ? "The final read" : "A read")} by {read.Who} returned {value}, but {why}.",
                    sure.Last, possible.Last);
            }
        }

        if (findings.Options.KeepsCases)
        {
            var (sure, possible) = (acknowledged.Before(long.MaxValue), begun.Before(long.MaxValue));
            for (var sum = sure.Up + possible.Down; sum <= sure.Down + possible.Up; sum++)
            {
                findings.Keep(unknown.Value.Reach(sum - sure.Up - sure.Down) ? "acceptable" : "gap", Edn.None, (long)sum);
            }
        }

        findings.Count("acknowledged", acknowledged.Count);
        findings.Count("unknown", adds.Count - acknowledged.Count);
        findings.Count("reads", reads.Count);
        findings.Judged(hasEvidence ? reads.Count : 0);
        if (hasFinal && !allAreFresh && !reads.Exists(read => read.Call.IsFinal))
        {
            findings.Doubt("No final read was answered, so it is not known whether adds were lost.");
        }
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) => (
        $"{Counted.Of(findings["reads"], "read")} of {Counted.Of(findings["acknowledged"], "acknowledged add")}: "
        + (findings["fresh-reads"] == findings["reads"]
            ? "each is within its bounds." : $"none is impossible, and the final {findings["fresh-reads"]:N0} count them all."),
        "No read that has to be fresh follows an acknowledged add");

    private static long DeltaOf(PlainOperation add) =>
        add.Value.Integer() ?? throw add.Malformed($"the value is {add.Value.Brief()}, not a whole number");

    /// <summary>The increments and the decrements before any time.</summary>
    private sealed class Sums
    {
        private readonly (long At, PlainOperation Add, Int128 Up, Int128 Down)[] _steps;

        public Sums(IEnumerable<(PlainOperation Add, long Delta)> adds, Func<PlainOperation, long> timeOf)
        {
            _steps = [.. adds.Select(one => (timeOf(one.Add), one.Add, (Int128)Math.Max(one.Delta, 0), (Int128)Math.Min(one.Delta, 0)))];
            Array.Sort(Array.ConvertAll(_steps, step => step.At), _steps);
            for (var i = 1; i < _steps.Length; i++)
            {
                _steps[i].Up += _steps[i - 1].Up;
                _steps[i].Down += _steps[i - 1].Down;
            }
        }

        public int Count => _steps.Length;

        public (int Count, Int128 Up, Int128 Down, PlainOperation? Last) Before(long time)
        {
            var (low, high) = (0, _steps.Length);
            while (low < high)
            {
                var middle = (low + high) / 2;
                (low, high) = _steps[middle].At < time ? (middle + 1, high) : (low, middle);
            }

            return low == 0 ? (0, 0, 0, null) : (low, _steps[low - 1].Up, _steps[low - 1].Down, _steps[low - 1].Add);
        }
    }

    /// <summary>
    /// The sums of the subsets of some numbers, one bit each. Where that would take too long, every sum counts as possible.
    /// </summary>
    private sealed class Subsets
    {
        private const long MaxWork = 1 << 26;
        private const long WorkPerNumber = 1 << 14;

        private readonly byte[]? _bits;
        private readonly Int128 _least;

        public Subsets(IEnumerable<long> numbers)
        {
            // Equal numbers come in bundles of 1, 2, 4 and so on, from which any count can be made.
            var (bundles, count) = (new List<Int128>(), 0);
            foreach (var (number, times) in numbers.CountBy(number => number))
            {
                _least += (Int128)Math.Min(number, 0) * times;
                count += times;
                for (var (size, left) = (1, times); left > 0; left -= size, size *= 2)
                {
                    bundles.Add(Int128.Abs(number) * Math.Min(size, left));
                }
            }

            if (bundles.Aggregate(Int128.Zero, (sum, bundle) => sum + bundle) * bundles.Count <= Math.Min(MaxWork, WorkPerNumber * count))
            {
                _bits = bundles.Aggregate(BigInteger.One, (sums, bundle) => sums | (sums << (int)bundle)).ToByteArray();
            }
        }

        public bool Reach(Int128 sum) =>
            _bits is null
                || (sum - _least is var bit && bit >= 0 && bit / 8 < _bits.Length && ((_bits[(int)(bit / 8)] >> (int)(bit % 8)) & 1) == 1);
    }
}
