using ActorLab.Algorithms.Spanner;
using ActorLab.Algorithms.Transactions;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using Npgsql;
using static ActorLab.Exhibits.BenchRounds;

namespace ActorLab.Exhibits;

/// <summary><c>lab bench tx</c>: serializable transfers in the lab's store alone, or in it and another in turn.</summary>
internal static class TransferBench
{
    /// <summary>In seconds. Only its clients wait for the JIT compiler.</summary>
    private const int MaxPostgresWarmUp = 10;

    /// <summary>What is measured.</summary>
    /// <param name="Nodes">Of the lab.</param>
    /// <param name="Clients">One load for each number.</param>
    /// <param name="Accounts">How many.</param>
    /// <param name="Seconds">Of each load.</param>
    /// <param name="WarmUp">Seconds before the first load of a start.</param>
    /// <param name="Rounds">How often each target is started anew.</param>
    /// <param name="Against">What is measured too: <c>postgres</c>, <c>spanner</c> or <c>nothing</c>.</param>
    public sealed record Plan(int Nodes, IReadOnlyList<int> Clients, int Accounts, int Seconds, int WarmUp, int Rounds, string Against);

    /// <exception cref="CommandFailed">PostgreSQL is not installed, a target failed, or a balance is wrong.</exception>
    public static async Task<int> Run(StartLab startLab, Plan plan, IRenderer renderer, CancellationToken stopped)
    {
        if (plan.Against == "postgres" && PostgresPrograms.Folder is null)
        {
            throw new CommandFailed(PostgresPrograms.Missing);
        }

        renderer.Show(new Output.Line([
            $"{Counted.Of(plan.Nodes, "node")}, {plan.Accounts} accounts, closed-loop clients that send a serializable transfer as one "
            + $"request and repeat it if it aborts; {Counted.Of(plan.Rounds, "round")} from a fresh start, {plan.WarmUp} s warm-up, "
            + $"then {plan.Seconds} s a load"]));
        List<TransferLoad.Result> results;
        try
        {
            results = await Measure(startLab, plan, renderer, stopped).ConfigureAwait(false);
        }
        catch (Exception error) when (error is NpgsqlException or CommandFailed)
        {
            stopped.ThrowIfCancellationRequested(); // Ctrl-C reaches the servers too, and that is why they failed.
            throw error as CommandFailed ?? new CommandFailed($"PostgreSQL failed: {error.Message.TrimEnd('.')}.");
        }

        var loads = results.GroupBy(result => result.Clients, (_, load) => load.GroupBy(one => one.Target, (_, of) => of.ToList()).ToList())
            .ToList();
        string[] figures = ["clients", "transfers/s", "p50 ms", "p99 ms", "aborts a transfer", "CPU us/transfer", "clients' CPU us"];
        renderer.Show(new Output.Table(["target", .. figures.Select(Column.Right)], [.. loads.SelectMany(load => load).Select(Row)]));
        if (plan.Against != "nothing")
        {
            renderer.Show(new Output.Table(
                [Column.Right("clients"), Column.Right($"transfers/s, lab to {plan.Against}"), "transfers/s of each round"],
                [.. loads.Select(load => Ratio(load[0], load[1]))]));
        }

        if (plan.Against == SpannerAlgorithm.Value.Name)
        {
            renderer.Show(new Output.Line([
                "lab is tx: three ranges with one copy each, in a shared database, and no commit wait. spanner has two ranges with up "
                + "to three copies each, and is strictly serializable."]));
        }

        renderer.Show(new Output.Line(["After each load, every balance was the sum of its committed transfers."]));
        return results.TrueForAll(result => result.PerSecond > 0) ? ExitCode.Success : ExitCode.Failed;
    }

    private static async Task<List<TransferLoad.Result>> Measure(StartLab lab, Plan plan, IRenderer renderer, CancellationToken stopped)
    {
        var (accounts, results) = (TransferLoad.Accounts(plan.Accounts), new List<TransferLoad.Result>());
        List<Func<Task<ITransferTarget>>> targets = [() => LabTransfers.Start(lab, TxScenario.Name, plan.Nodes, accounts, stopped)];
        if (plan.Against == "postgres")
        {
            targets.Add(() => PostgresTransfers.Start(plan.Clients.Max(), accounts, stopped));
        }
        else if (plan.Against != "nothing")
        {
            targets.Add(() => LabTransfers.Start(lab, plan.Against, plan.Nodes, accounts, stopped));
        }

        for (var round = 1; round <= plan.Rounds; round++)
        {
            foreach (var start in targets)
            {
                await using var target = await start().ConfigureAwait(false);
                var (load, step) = (new TransferLoad(target, accounts), $"round {round} of {plan.Rounds}: {target.Name}");
                renderer.Show(new Output.Progress($"{step} warms up"));
                var warmUp = target is PostgresTransfers ? Math.Min(plan.WarmUp, MaxPostgresWarmUp) : plan.WarmUp;
                await load.For(plan.Clients.Max(), TimeSpan.FromSeconds(warmUp), stopped).ConfigureAwait(false);
                foreach (var clients in plan.Clients)
                {
                    results.Add(await load.For(clients, TimeSpan.FromSeconds(plan.Seconds), stopped).ConfigureAwait(false));
                    renderer.Show(new Output.Progress($"{step}, {clients} clients: {results[^1].PerSecond:0} transfers/s"));
                }
            }
        }

        return results;
    }

    private static Cell[] Row(List<TransferLoad.Result> rounds) =>
    [
        Cell.Strong(rounds[0].Target),
        rounds[0].Clients,
        (long)Median(rounds, round => round.PerSecond),
        Text(Median(rounds, round => round.Millis(50))),
        Text(Median(rounds, round => round.Millis(99))),
        Text(Median(rounds, round => round.PerCommit(round.Aborts))),
        (long)Median(rounds, round => round.PerCommit(round.Servers.TotalMicroseconds)),
        (long)Median(rounds, round => round.PerCommit(round.Own.TotalMicroseconds)),
    ];

    private static Cell[] Ratio(List<TransferLoad.Result> lab, List<TransferLoad.Result> postgres) =>
    [
        lab[0].Clients,
        Text(Median(lab, round => round.PerSecond) / Median(postgres, round => round.PerSecond)),
        $"{Each(lab, round => round.PerSecond)} to {Each(postgres, round => round.PerSecond)}",
    ];
}
