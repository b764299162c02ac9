using System.Collections.Concurrent;
using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>lab bench pbft</c>: the same writes over HTTP against Raft, PBFT without signatures, and PBFT.</summary>
internal static class ByzantineBench
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>PBFT gets a long timeout, so that a saturated machine is not taken for a faulty primary.</summary>
    private static readonly (string Name, string Scenario, string Parameters)[] Targets =
    [
        ("raft", "raft", ""),
        ("pbft, no signatures", "pbft", "signatures=0 timeout=10000"),
        ("pbft", "pbft", "timeout=10000"),
    ];

    public sealed record Plan(LabShape Shape, IReadOnlyList<int> Clients, int Seconds, int WarmUp);

    private sealed record Result(int Clients, List<double> Millis, int Failures, TimeSpan Took, TimeSpan Processor);

    public static async Task<int> Run(StartLab start, Plan plan, IRenderer renderer, CancellationToken stopped)
    {
        renderer.Show(new Output.Line([
            $"{plan.Shape.Nodes} nodes, store {plan.Shape.Store}, {WriteLoad.ValueBytes}-byte values, closed-loop clients over HTTP to the leader; "
            + $"{plan.WarmUp} s warm-up, then {plan.Seconds} s a load"]));
        var results = new List<(string Target, Result Result)>();
        foreach (var (name, scenario, parameters) in Targets)
        {
            renderer.Show(new Output.Progress($"measuring {name}"));
            await using var bench = await start(
                new UpOptions { Shape = plan.Shape, Run = [] },
                board => board.Start(scenario, ScenarioArguments.Read(parameters).ToDictionary(), fresh: false), stopped).ConfigureAwait(false);
            await Load(bench, scenario, plan.Clients.Max(), plan.WarmUp, stopped).ConfigureAwait(false);
            foreach (var clients in plan.Clients)
            {
                results.Add((name, await Load(bench, scenario, clients, plan.Seconds, stopped).ConfigureAwait(false)));
            }
        }

        renderer.Show(new Output.Table(
            ["target", .. Seq.Of("clients", "writes/s", "p50 ms", "CPU us/write", "failed").Select(Column.Right)],
            [.. results.OrderBy(one => one.Result.Clients).Select(one => Row(one.Target, one.Result))]));
        return results.TrueForAll(one => one.Result.Failures == 0) ? ExitCode.Success : ExitCode.Failed;
    }

    private static Cell[] Row(string target, Result result) =>
    [
        Cell.Strong(target),
        result.Clients,
        (long)(result.Millis.Count / result.Took.TotalSeconds),
        result.Millis.Count == 0 ? "" : FormattableString.Invariant($"{result.Millis[result.Millis.Count / 2]:0.0}"),
        result.Millis.Count == 0 ? "" : (long)(result.Processor.TotalMicroseconds / result.Millis.Count),
        result.Failures,
    ];

    private static async Task<Result> Load(TemporaryLab bench, string scenario, int clients, int seconds, CancellationToken stopped)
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
