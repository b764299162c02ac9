using System.Globalization;
using ActorLab.Algorithms.Transactions;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Exhibits;

/// <summary>One of the lab's transactional stores, over HTTP. The clients are spread over the nodes.</summary>
internal sealed class LabTransfers(TemporaryLab lab, string scenario) : ITransferTarget
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly IReadOnlyList<string> _nodes = lab.Parts.Supervisor.Names;

    public string Name => scenario == TxScenario.Name ? "lab" : scenario;

    public static async Task<ITransferTarget> Start(
        StartLab start, string scenario, int nodes, Seq<string> accounts, CancellationToken stopped)
    {
        var options = new UpOptions { Shape = new LabShape(nodes, "sqlite"), Run = [scenario] };
        var target = new LabTransfers(await start(options, _ => { }, stopped).ConfigureAwait(false), scenario);
        try
        {
            foreach (var some in accounts.Chunk(TxScript.MaxStatements))
            {
                await target.Require(string.Join(';', some.Select(account => $"write {account} 0")), stopped).ConfigureAwait(false);
            }

            return target;
        }
        catch
        {
            await target.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async Task<bool> Transfer(int client, string first, string second, int amount, CancellationToken stopped)
    {
        var statements = string.Create(CultureInfo.InvariantCulture, $"add {first} {amount}; add {second} {-amount}");
        var answer = await Run(client, statements, TxLevel.Serializable, stopped).ConfigureAwait(false);
        return answer.Status is NodeAnswer.Done or NodeAnswer.SurelyNotDone ? answer.Status == NodeAnswer.Done : throw Failure(answer);
    }

    public async Task<Dictionary<string, long>> Balances(CancellationToken stopped) =>
        (await Require("scan", stopped).ConfigureAwait(false)).Body!["rows"]!.AsArray()
            .ToDictionary(row => (string)row!["key"]!, row => long.Parse((string)row!["value"]!, CultureInfo.InvariantCulture));

    public Task<TimeSpan> Processor(CancellationToken stopped) =>
        Task.FromResult(TimeSpan.FromTicks(lab.Usage().Sum(node => node.Processor.Ticks)));

    public ValueTask DisposeAsync() => lab.DisposeAsync();

    private static CommandFailed Failure(NodeAnswer answer) => new($"A transaction failed on {answer.Node}: {answer.Sentence}");

    /// <summary>Strict, so that it sees all that was acknowledged, on whichever node.</summary>
    private async Task<NodeAnswer> Require(string statements, CancellationToken stopped) =>
        await Run(0, statements, TxLevel.StrictSerializable, stopped).ConfigureAwait(false) is var answer && answer.Outcome == Outcome.Ok
            ? answer
            : throw Failure(answer);

    private Task<NodeAnswer> Run(int client, string statements, TxLevel level, CancellationToken stopped)
    {
        var arguments = new Dictionary<string, string> { ["statements"] = statements };
        if (scenario == TxScenario.Name) // Spanner has only one level.
        {
            arguments["level"] = level.Name();
        }

        var request = OperationClient.RequestFor(scenario, "run", arguments, Limit);
        return NodeSurvey.Awaited(lab.Parts.Nodes.Operate(_nodes[client % _nodes.Count], request, stopped), writes: true);
    }
}
