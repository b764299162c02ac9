using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>A temporary lab on which Raft, the CRDTs and the quorum store run side by side.</summary>
internal sealed class ExperimentLab : IAsyncDisposable
{
    private const int MaxTries = 10;

    private readonly TemporaryLab _bench;
    private bool _isServed;

    private ExperimentLab(TemporaryLab bench) => _bench = bench;

    public IReadOnlyList<string> Nodes => _bench.Parts.Supervisor.Names;

    public NodeClient Client => _bench.Parts.Nodes;

    private NodeSurvey Survey => _bench.Parts.Survey;

    private FaultPlans Faults => _bench.Parts.Faults;

    public static Option<int> NodesSwitch(int otherwise) => Switches.Number("--nodes", "How many nodes", otherwise, 3, 9);

    public static Option<bool> LiveSwitch() => Switches.Flag("--live", "Print a link to the live page, and wait for Enter before and after measuring");

    /// <param name="start">Starts a lab.</param>
    /// <param name="nodes">How many.</param>
    /// <param name="replicas">N of the quorum store.</param>
    /// <param name="electionMillis">Raft's shortest election timeout. The usual one would replace leaders that are only busy with the other stores.</param>
    /// <param name="stopped">Ends the start.</param>
    public static async Task<ExperimentLab> Start(StartLab start, int nodes, int replicas, int electionMillis, CancellationToken stopped)
    {
        var options = new UpOptions
        {
            Shape = new LabShape(nodes, "sqlite"),
            Run = ["raft", "crdt"],
            Settings = new Dictionary<string, string>
            {
                ["actorlab.raft.election-timeout-earliest"] = $"{electionMillis}ms",
                ["actorlab.raft.election-timeout-latest"] = $"{2 * electionMillis}ms",
            },
        };
        return new ExperimentLab(await start(
            options, board => board.Start("quorum", new Dictionary<string, int> { ["replicas"] = replicas }, fresh: false), stopped).ConfigureAwait(false));
    }

    /// <summary>Serves the live page, and gives the user time to open it.</summary>
    public async Task ShowLive(CancellationToken stopped)
    {
        var link = await _bench.Page!.Serve().ConfigureAwait(false);
        _isServed = true;
        Show("Press Enter in the terminal to begin");
        await AwaitEnter($"Open {link} and press Enter to begin.", stopped).ConfigureAwait(false);
    }

    /// <summary>Puts the present phase on the live page. The figures are written for each frame, on another thread.</summary>
    public void Show(string phase, Action<OutputWriter>? figures = null) => _bench.Page!.Figures = page =>
    {
        page.Line(phase, Tone.Strong);
        figures?.Invoke(page);
    };

    /// <summary>Leaves the final figures on the live page, if there is one, until the user has read them.</summary>
    public Task ShowResult(Action<OutputWriter> figures, CancellationToken stopped)
    {
        Show("The result", figures);
        return _isServed ? AwaitEnter("Press Enter to end the lab.", stopped) : Task.CompletedTask;
    }

    /// <summary>All nodes, Raft's leader first.</summary>
    public async Task<IReadOnlyList<string>> LeaderFirst(CancellationToken stopped)
    {
        var leader = (await _bench.Leader("raft", stopped).ConfigureAwait(false)).Node;
        return [leader, .. Nodes.Where(node => node != leader)];
    }

    public Task Cut(Sides sides, CancellationToken stopped)
    {
        var minority = sides.Minority.Select(node => new NodeId(node)).ToSet();
        var cuts = Partition.Split(Survey.Ids, [minority, Survey.Ids.Except(minority)]);
        return Apply($"split {sides}", new FaultAction.Cut(cuts), stopped);
    }

    public Task Heal(CancellationToken stopped) => Apply("heal", new FaultAction.Heal(), stopped);

    /// <summary>Each message of a role to another node takes this much longer.</summary>
    public Task Delay(int millis, CancellationToken stopped) => Apply(
        "link delays",
        new FaultAction.SetLinks([new LinkRule.Delay { Id = Faults.NextRule(Faults.Current), By = TimeSpan.FromMilliseconds(millis) }]),
        stopped);

    /// <summary>Waits until every store works through every node. This also opens Raft's sessions and has the code compiled.</summary>
    public Task WarmUp(IEnumerable<StoreClient> stores, CancellationToken stopped) => Task.WhenAll(stores.SelectMany(store => Nodes.Select(async node =>
    {
        await store.Insist(() => store.Add(node, "warm-up", [], 0, stopped), stopped).ConfigureAwait(false);
        await store.Insist(() => store.ReadAll(node, "warm-up", stopped), stopped).ConfigureAwait(false);
    })));

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    private static async Task AwaitEnter(string prompt, CancellationToken stopped)
    {
        await System.Console.Error.WriteLineAsync(prompt).ConfigureAwait(false);
        await Task.Run(System.Console.ReadLine, stopped).WaitAsync(stopped).ConfigureAwait(false);
    }

    private async Task Apply(string what, FaultAction fault, CancellationToken stopped)
    {
        for (var tries = 1; (await Faults.Apply(what, _ => [fault], stopped).ConfigureAwait(false)).Missing is [var node, ..]; tries++)
        {
            if (tries == MaxTries)
            {
                throw new CommandFailed($"{node} did not confirm \"{what}\": try again when this machine is less busy.");
            }
        }

        if (Nodes.Except(Survey.Running).FirstOrDefault() is { } gone)
        {
            throw new CommandFailed($"{gone} stopped running during the experiment, so its figures would mislead.");
        }
    }
}

/// <summary>The two sides of a cut.</summary>
internal sealed record Sides(IReadOnlyList<string> Minority, IReadOnlyList<string> Majority)
{
    /// <summary>The largest minority, from the front of the list.</summary>
    public static Sides Of(IReadOnlyList<string> nodes) => new([.. nodes.Take((nodes.Count - 1) / 2)], [.. nodes.Skip((nodes.Count - 1) / 2)]);

    public override string ToString() => $"{string.Join(',', Minority)}|{string.Join(',', Majority)}";
}
