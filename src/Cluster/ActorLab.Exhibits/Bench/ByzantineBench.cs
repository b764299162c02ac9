using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using static ActorLab.Exhibits.BenchRounds;
using Call = ActorLab.Controller.Call;

namespace ActorLab.Exhibits;

/// <summary>
/// <c>lab bench pbft</c>: the same writes over HTTP against Raft, PBFT without signatures, and PBFT. They take turns on the same nodes,
/// because four new processes keep the JIT compiler busy for longer than a warm-up.
/// </summary>
internal static class ByzantineBench
{
    private const string Raft = "raft";

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>PBFT gets a long timeout, so that a saturated machine is not taken for a faulty primary.</summary>
    private static readonly (string Name, string Scenario, string Parameters)[] Targets =
    [
        (Raft, Raft, ""),
        ("pbft, no signatures", "pbft", "signatures=0 timeout=10000"),
        ("pbft", "pbft", "timeout=10000"),
    ];

    public sealed record Plan(LabShape Shape, IReadOnlyList<int> Clients, int Seconds, int WarmUp, int Rounds);

    private sealed record Result(int Clients, List<double> Millis, int Failures, TimeSpan Took, TimeSpan Processor)
    {
        public double WritesPerSecond => Millis.Count / Took.TotalSeconds;
    }

    public static async Task<int> Run(StartLab start, Plan plan, IRenderer renderer, CancellationToken stopped)
    {
        renderer.Show(new Output.Line([
            $"{plan.Shape.Nodes} nodes, store {plan.Shape.Store}, {WriteLoad.ValueBytes}-byte values, closed-loop clients over HTTP to the leader; "
            + $"{plan.WarmUp} s warm-up for each target, then {Counted.Of(plan.Rounds, "round")} of {plan.Seconds} s a load"]));
        await using var bench = await start(new UpOptions { Shape = plan.Shape, Run = [Raft] }, _ => { }, stopped).ConfigureAwait(false);

        // Once a minute the page's judge would replay all turns, at the expense of whichever target is being measured.
        await (bench.Page?.DisposeAsync() ?? ValueTask.CompletedTask).ConfigureAwait(false);
        bench.Page = null;
        foreach (var (name, scenario, parameters) in Targets)
        {
            renderer.Show(new Output.Progress($"{name} warms up"));
            await Prepare(bench, scenario, parameters, stopped).ConfigureAwait(false);
            foreach (var clients in plan.Clients.OrderDescending())
            {
                await Load(bench, scenario, clients, (double)plan.WarmUp / plan.Clients.Count, stopped).ConfigureAwait(false);
            }
        }

        var results = new List<(string Target, Result Result)>();
        for (var round = 1; round <= plan.Rounds; round++)
        {
            foreach (var (name, scenario, parameters) in Targets)
            {
                renderer.Show(new Output.Progress($"round {round} of {plan.Rounds}: measuring {name}"));
                await Prepare(bench, scenario, parameters, stopped).ConfigureAwait(false);
                foreach (var clients in plan.Clients)
                {
                    results.Add((name, await Load(bench, scenario, clients, plan.Seconds, stopped).ConfigureAwait(false)));
                }
            }
        }

        var rounds = results.OrderBy(one => one.Result.Clients).ToLookup(one => (one.Target, one.Result.Clients), one => one.Result);
        renderer.Show(new Output.Table(
            ["target", .. Seq.Of("clients", "writes/s", "to raft", "p50 ms", "CPU us/write", "failed").Select(Column.Right), "each round"],
            [.. rounds.Select(same => Row(same.Key.Target, [.. same], [.. rounds[(Raft, same.Key.Clients)]]))]));
        return results.TrueForAll(one => one.Result.Failures == 0) ? ExitCode.Success : ExitCode.Failed;
    }

    /// <summary>Starts PBFT afresh, and waits for all its roles. Raft keeps running, so that it keeps its warm leader.</summary>
    /// <exception cref="CommandFailed">A role did not start.</exception>
    private static async Task Prepare(TemporaryLab bench, string scenario, string parameters, CancellationToken stopped)
    {
        if (scenario == Raft)
        {
            return;
        }

        var board = bench.Parts.Board;
        if (board.Runs(scenario))
        {
            board.Stop(scenario);
        }

        var plan = board.Start(scenario, ScenarioArguments.Read(parameters).ToDictionary(), fresh: true);
        await board.Fan(stopped).ConfigureAwait(false);
        for (var waited = Stopwatch.StartNew(); waited.Elapsed < Limit; await Task.Delay(20, stopped).ConfigureAwait(false))
        {
            var statuses = await bench.Parts.Survey.Statuses(stopped).ConfigureAwait(false);
            if (statuses.All(status => status.Answer is { } node && node.Scenarios.Any(plan.Same) && node.Roles.All(role => role.Running)))
            {
                return;
            }
        }

        throw new CommandFailed($"{scenario} did not start within {Limit.TotalSeconds:0} s: try again on a less busy machine.");
    }

    private static Cell[] Row(string target, List<Result> rounds, List<Result> ofRaft)
    {
        var (rate, raftRate) = (Median(rounds, round => round.WritesPerSecond), Median(ofRaft, round => round.WritesPerSecond));
        var served = rounds.FindAll(round => round.Millis.Count > 0);
        return
        [
            Cell.Strong(target),
            rounds[0].Clients,
            (long)rate,
            raftRate == 0 ? "" : Text(rate / raftRate),
            served.Count == 0 ? "" : Text(Median(served, round => round.Millis[round.Millis.Count / 2])),
            served.Count == 0 ? "" : (long)Median(served, round => round.Processor.TotalMicroseconds / round.Millis.Count),
            rounds.Sum(round => round.Failures),
            Each(rounds, round => round.WritesPerSecond),
        ];
    }

    private static async Task<Result> Load(TemporaryLab bench, string scenario, int clients, double seconds, CancellationToken stopped)
    {
        var leader = await bench.Leader(scenario, stopped).ConfigureAwait(false);
        var (millis, failures) = (new ConcurrentQueue<double>(), 0);
        var writers = new RunClients(
            (node, request, token) => bench.Parts.Nodes.Operate(node.Name, request, token),
            new Puts(scenario, leader.Node, clients), seed: 0)
        {
            KeepsHistory = false,
            Ended = put =>
            {
                if (put.Outcome == Outcome.Ok)
                {
                    millis.Enqueue((put.CompletedAt!.Value - put.InvokedAt) / 1e3);
                }
                else
                {
                    Interlocked.Increment(ref failures);
                }
            },
        };
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var (before, watch) = (Processor(), Stopwatch.StartNew());
        over.CancelAfter(TimeSpan.FromSeconds(seconds));
        await writers.Drive(new Pace(clients), over.Token, stopped).ConfigureAwait(false);
        var (took, processor) = (watch.Elapsed, Processor() - before);
        stopped.ThrowIfCancellationRequested();
        return new Result(clients, [.. millis.Order()], failures, took, processor);

        TimeSpan Processor() => TimeSpan.FromTicks(bench.Usage().Sum(node => node.Processor.Ticks));
    }

    /// <summary>Each client writes its own key, through one node.</summary>
    private sealed class Puts(string scenario, string node, int clients) : IWorkload
    {
        private static readonly string Value = new('x', WriteLoad.ValueBytes);

        public Seq<Address> Clients { get; } = [.. Enumerable.Range(0, clients).Select(i => new Address(new NodeId(node), $"bench-{i}"))];

        public TimeSpan Think => TimeSpan.Zero;

        public Call Next(Address client, long number, int seed, int users)
        {
            var arguments = new Dictionary<string, string> { ["key"] = client.Role, ["value"] = Value };
            var request = OperationClient.RequestFor(scenario, "put", arguments, Limit);
            return new Call(client, "put", request, _ => new CallEnd(Outcome.Ok, null));
        }
    }
}
