using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Transfers between accounts, and reads of all balances at once. Whatever became of a transfer, the sum stays the same.</summary>
public sealed class BankJudge()
    : PlainJudge("bank", "Every read of all accounts has the same sum, and no account is overdrawn.", "transfer", "read")
{
    private const int MaxTransfersShown = 4;

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("transfers", "reads", "wrong-total", "negative", "nil-balance");
        var reads = operations.Where(one => one is { F: "read", IsOk: true }).Select(Reading.Of).ToList();
        var transfers = operations.Count(one => one is { F: "transfer", IsOk: true });
        findings.Count("transfers", transfers);
        findings.Count("reads", reads.Count);
        if (reads.Count == 0)
        {
            return;
        }

        var given = findings.Options.Total;
        var total = given ?? reads.CountBy(read => read.Sum).MaxBy(sum => sum.Value).Key;
        (Reading Read, string What)? first = null;
        foreach (var read in reads)
        {
            var (figure, what) = read switch
            {
                { Nil: { } account } => ("nil-balance", $"has no balance for account {account}"),
                _ when read.Sum != total =>
                    ("wrong-total", $"sums to {read.Sum}, but {(given is null ? "other reads sum to" : "the total is")} {total}"),
                { Overdrawn: var (account, balance) } when !findings.Options.AllowsNegative =>
                    ("negative", $"has {balance} in account {account}"),
                _ => ("", ""),
            };
            if (figure.Length > 0)
            {
                findings.Count(figure);
                first = first?.Read.Operation.End <= read.Operation.End ? first : (read, what);
            }
        }

        findings.Judged(first is not null || (transfers > 0 && (given is not null || reads.Count > 1)) ? reads.Count : 0);
        if (first is var ((culprit, _, _, _), fault))
        {
            var right = reads.Where(read => read.Sum == total && read.Operation != culprit).Select(read => (PlainOperation?)read.Operation)
                .MinBy(read => Math.Abs(read!.Value.End - culprit.Start));
            var since = Math.Min(right?.Start ?? long.MinValue, culprit.Start);
            var between = operations.Where(
                one => one is { F: "transfer", HasFailed: false } && one.Start <= culprit.End && one.End >= since);
            findings.Fault(culprit, $"A read by {culprit.Who} {fault}.", [right, .. between.TakeLast(MaxTransfersShown)]);
        }
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) => (
        $"{Counted.Of(findings["reads"], "read")} around {Counted.Of(findings["transfers"], "transfer")}: "
        + $"the sum never changed{(findings.Options.AllowsNegative ? "" : ", and no account was overdrawn")}.",
        findings["transfers"] == 0 ? "No transfer succeeded" : "There are too few reads to compare");

    private readonly record struct Reading(PlainOperation Operation, Int128 Sum, string? Nil, (string Account, long Balance)? Overdrawn)
    {
        /// <summary>Balances come as a map by account, or as a list.</summary>
        public static Reading Of(PlainOperation read)
        {
            var balances = read.Reply switch
            {
                Edn.Map map => map.Fields,
                Edn.Vector or Edn.Nil => read.Elements.Select((balance, account) => ($"{account}", balance)),
                var other => throw read.Malformed($"the answer is {other.Brief()}, not a map from accounts to balances"),
            };
            var reading = new Reading(read, 0, null, null);
            foreach (var (name, value) in balances)
            {
                var account = SafeText.Shorten(name, 40);
                var balance = value is Edn.Nil
                    ? 0
                    : value.Integer() ?? throw read.Malformed($"account {account} has {value.Brief()}, not a whole number");
                reading = new Reading(
                    read, reading.Sum + balance, reading.Nil ?? (value is Edn.Nil ? account : null),
                    reading.Overdrawn ?? (balance < 0 ? (account, balance) : null));
            }

            return reading;
        }
    }
}
