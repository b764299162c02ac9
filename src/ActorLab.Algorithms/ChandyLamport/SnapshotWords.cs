namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>How a scenario speaks of what its snapshots count.</summary>
/// <param name="Process">Who has it.</param>
/// <param name="Amount">What one of them has; also the name of that in JSON.</param>
/// <param name="AllOfThem">The name in JSON of what all of them have together.</param>
/// <param name="Total">So much of it in all.</param>
/// <param name="AtProcesses">That it is at no channel.</param>
/// <param name="OnItsWay">That it is at no process.</param>
public sealed record SnapshotWords(
    string Process, string Amount, string AllOfThem, Func<long, string> Total, string AtProcesses, string OnItsWay)
{
    public static readonly SnapshotWords OfMoney = new("account", "balance", "inAccounts", total => $"total {total}", "in accounts", "on its way");
}
