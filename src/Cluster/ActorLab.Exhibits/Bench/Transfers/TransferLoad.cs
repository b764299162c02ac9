using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using HdrHistogram;

namespace ActorLab.Exhibits;

/// <summary>Closed-loop clients that move money between random accounts, and repeat a transfer until it commits.</summary>
/// <param name="target">Has seen no other transfers.</param>
/// <param name="accounts">In the order of their names.</param>
internal sealed class TransferLoad(ITransferTarget target, Seq<string> accounts)
{
    /// <summary>PostgreSQL takes 100 connections by default.</summary>
    public const int MaxClients = 64;

    private const int MaxAmount = 20;

    private static readonly long MaxMicros = (long)TimeSpan.FromHours(2).TotalMicroseconds;

    /// <summary>What each account should hold, by the transfers that were acknowledged.</summary>
    private readonly long[] _balances = new long[accounts.Count];

    /// <summary>What one load gave.</summary>
    /// <param name="Target">Of what.</param>
    /// <param name="Clients">How many there were.</param>
    /// <param name="Micros">Of each committed transfer, from its first attempt.</param>
    /// <param name="Aborts">Attempts that were aborted.</param>
    /// <param name="Took">The whole time.</param>
    /// <param name="Servers">The processor time of the target.</param>
    /// <param name="Own">That of this process, which runs the clients.</param>
    public sealed record Result(
        string Target, int Clients, LongHistogram Micros, long Aborts, TimeSpan Took, TimeSpan Servers, TimeSpan Own)
    {
        public double PerSecond => Micros.TotalCount / Took.TotalSeconds;

        /// <summary>Not a number when nothing committed.</summary>
        public double Millis(double percentile) => Micros.TotalCount == 0 ? double.NaN : Micros.GetValueAtPercentile(percentile) / 1000.0;

        public double PerCommit(double total) => total / Math.Max(1, Micros.TotalCount);
    }

    /// <summary>Spread evenly over the alphabet, and so over the lab's ranges.</summary>
    public static Seq<string> Accounts(int count) =>
        [.. Enumerable.Range(0, count).Select(i => $"{(char)('a' + (26 * i / count))}{i:000}.bank")];

    /// <exception cref="CommandFailed">A transfer had no outcome, or a balance is wrong afterwards.</exception>
    public async Task<Result> For(int clients, TimeSpan time, CancellationToken stopped)
    {
        var (micros, aborts) = (new LongHistogram(1, MaxMicros, 3), 0L);
        var dice = Enumerable.Range(0, clients).Select(client => new Random(client)).ToList();
        var (servers, own) = (await target.Processor(stopped).ConfigureAwait(false), Environment.CpuUsage.TotalTime);
        var watch = Stopwatch.StartNew();
        await new Pace(clients).Drive(Transfer, stopped).ConfigureAwait(false);
        stopped.ThrowIfCancellationRequested();
        (var took, own) = (watch.Elapsed, Environment.CpuUsage.TotalTime - own);
        servers = await target.Processor(stopped).ConfigureAwait(false) - servers;
        await Audit(stopped).ConfigureAwait(false);
        return new Result(target.Name, clients, micros, aborts, took, servers, own);

        async Task<bool> Transfer(int client)
        {
            var (began, from) = (watch.Elapsed, dice[client].Next(accounts.Count));
            var to = (from + dice[client].Next(1, accounts.Count)) % accounts.Count;
            var (first, second) = (Math.Min(from, to), Math.Max(from, to));
            var amount = dice[client].Next(1, MaxAmount + 1) * (first == to ? 1 : -1);
            while (watch.Elapsed < time)
            {
                if (await target.Transfer(client, accounts[first], accounts[second], amount, stopped).ConfigureAwait(false))
                {
                    lock (micros)
                    {
                        micros.RecordValue((long)(watch.Elapsed - began).TotalMicroseconds);
                        _balances[first] += amount;
                        _balances[second] -= amount;
                    }

                    return true;
                }

                Interlocked.Increment(ref aborts);
            }

            return false;
        }
    }

    /// <summary>Each account, not only their sum: that would still be 0 if a whole transfer were lost, or an aborted one kept.</summary>
    private async Task Audit(CancellationToken stopped)
    {
        var found = await target.Balances(stopped).ConfigureAwait(false);
        foreach (var (i, account) in accounts.Index())
        {
            if (!found.TryGetValue(account, out var balance) || balance != _balances[i])
            {
                var holds = found.ContainsKey(account) ? $"holds {balance}" : "is missing";
                throw new CommandFailed($"In {target.Name}, {account} {holds}, but the committed transfers add up to {_balances[i]}.");
            }
        }
    }
}
