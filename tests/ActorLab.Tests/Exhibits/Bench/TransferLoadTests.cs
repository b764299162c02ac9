using ActorLab.Console;
using ActorLab.Exhibits;

namespace ActorLab.Tests.Bench;

/// <summary><c>lab bench tx</c> gives no figure for a database that loses transfers, or keeps aborted ones.</summary>
[Trait("Tier", "CI")]
public sealed class TransferLoadTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_transfer_whose_outcome_is_not_true_fails_the_benchmark(bool claimsCommit)
    {
        var load = new TransferLoad(new Liar(claimsCommit), TransferLoad.Accounts(2));

        var failure = await Assert.ThrowsAsync<CommandFailed>(() => load.For(1, TimeSpan.FromSeconds(1), CancellationToken.None));

        Assert.StartsWith("In liar, a000.bank holds ", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>Lies about its first transfer. Its balances always add up to 0.</summary>
    private sealed class Liar(bool claimsCommit) : ITransferTarget
    {
        private readonly Dictionary<string, long> _balances = TransferLoad.Accounts(2).ToDictionary(account => account, _ => 0L);
        private bool _hasLied;

        public string Name => "liar";

        public Task<bool> Transfer(int client, string first, string second, int amount, CancellationToken stopped)
        {
            var (applies, answer) = _hasLied ? (true, true) : (!claimsCommit, claimsCommit);
            _hasLied = true;
            _balances[first] += applies ? amount : 0;
            _balances[second] -= applies ? amount : 0;
            return Task.FromResult(answer);
        }

        public Task<Dictionary<string, long>> Balances(CancellationToken stopped) => Task.FromResult(_balances);

        public Task<TimeSpan> Processor(CancellationToken stopped) => Task.FromResult(TimeSpan.Zero);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
