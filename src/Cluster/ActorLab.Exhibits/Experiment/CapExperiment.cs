using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment cap</c>: the proof, then one workload and one cut for all stores at the same time.</summary>
internal sealed class CapExperiment : IExperiment
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(1);

    private readonly Option<int> _nodes = ExperimentLab.NodesSwitch(5);
    private readonly Option<int?> _replicas = Switches.NumberIfGiven("--replicas", "N of the quorum store; fewer than all nodes adds a sloppy quorum", 2, 9);
    private readonly Option<int> _seconds = Switches.Number("--seconds", "How long to measure the partition, and the recovery", 10, 4, 120);
    private readonly Option<int> _rate = Switches.Number("--rate", "Updates a second for each store", 10, 2, 100);
    private readonly Option<int> _seed = Switches.Number("--seed", "Decides which node gets which update", 1, 0, int.MaxValue);
    private readonly Option<bool> _live = ExperimentLab.LiveSwitch();

    public string Name => "cap";

    public string Question => "What does each store give up during a partition?";

    public IEnumerable<Option> Options => [_nodes, _replicas, _seconds, _rate, _seed, _live];

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (nodes, rate, seed) = (given.GetValue(_nodes), given.GetValue(_rate), given.GetValue(_seed));
        var replicas = given.GetValue(_replicas) ?? nodes;
        if (replicas > nodes)
        {
            throw new BadInput($"{replicas} replicas do not fit on {nodes} nodes: choose fewer --replicas or more --nodes.");
        }

        output.Progress($"starting {nodes} nodes");
        await using var lab = await ExperimentLab.Start(start, nodes, replicas, electionMillis: 500, stopped).ConfigureAwait(false);
        var stores = StoresOf(new StoreClients(lab.Client, replicas, Timeout), hasStandIns: replicas < nodes);
        await lab.WarmUp(stores, stopped).ConfigureAwait(false);
        if (given.GetValue(_live))
        {
            await lab.ShowLive(stopped).ConfigureAwait(false);
        }

        lab.Show("The proof is being played: follow it in the terminal");
        var proof = await CapProof.Play(lab, stores, output, stopped).ConfigureAwait(false);
        await lab.WarmUp(stores, stopped).ConfigureAwait(false);
        var sides = Sides.Of(await lab.LeaderFirst(stopped).ConfigureAwait(false));
        output.Line("The measurement", Tone.Strong);
        output.Line($"Each store gets {rate} updates a second (seed {seed}): read a cart, add an item. A call may take {Durations.Format(Timeout)}.");
        output.Line($"The partition is {sides}; {sides.Minority[0]} leads Raft at the start. The quorum store has N={replicas}.");
        var load = new CartLoad(stores, sides, rate, seed, stopped);
        var cut = await Drive(lab, load, sides, given.GetValue(_seconds), output, stopped).ConfigureAwait(false);
        var figures = await Task.WhenAll(stores.Select(async (store, i) =>
            await Evaluate(store, await load.UpdatesOf(i).ConfigureAwait(false), lab.Nodes[0], cut, stopped).ConfigureAwait(false))).ConfigureAwait(false);
        CapView.Table(output, figures, cut);
        PublishedStore.Show(output);
        await lab.ShowResult(page => CapView.Table(page, figures, cut), stopped).ConfigureAwait(false);
        return new Findings(
            new { nodes, replicas, rate, seed, proof, sides, cut, stores = figures, published = PublishedStore.All },
            CapView.Panels(figures, cut))
        {
            Warnings = [.. CapView.Warnings(figures, cut)],
        };
    }

    private static List<StoreClient> StoresOf(StoreClients clients, bool hasStandIns) =>
    [
        clients.Raft("raft"),
        clients.Quorum(clients.Majority, writeBack: true),
        .. hasStandIns ? [clients.Quorum(clients.Majority, sloppy: true)] : Array.Empty<StoreClient>(),
        clients.Quorum(1),
        clients.Crdt("register"),
        clients.Crdt("set"),
    ];

    private static async Task<Band> Drive(ExperimentLab lab, CartLoad load, Sides sides, int seconds, ExperimentOutput output, CancellationToken stopped)
    {
        Begin("before the partition");
        await load.RunFor(seconds / 2).ConfigureAwait(false);
        await lab.Cut(sides, stopped).ConfigureAwait(false);
        var from = load.Now;
        Begin("the network is cut");
        await load.RunFor(seconds, isInCut: true).ConfigureAwait(false);

        // Otherwise a store would get credit for answers that only the heal made possible.
        await load.RunUntil(load.Ended()).ConfigureAwait(false);
        var cut = new Band(Math.Round(from, 3), Math.Round(load.Now, 3), "cut");
        await lab.Heal(stopped).ConfigureAwait(false);
        Begin("the network is healed");
        await load.RunFor(seconds).ConfigureAwait(false);
        await load.Ended().ConfigureAwait(false);
        return cut;

        void Begin(string phase)
        {
            output.Progress(phase);
            lab.Show($"CAP, sides {sides}: {phase}", page => CapView.TableSoFar(page, load.SoFar(), load.Now));
        }
    }

    private static async Task<CapFigures> Evaluate(StoreClient store, CartUpdate[] updates, string node, Band cut, CancellationToken stopped)
    {
        var kept = Set<int>.Empty;
        foreach (var cart in updates.Select(update => update.Visit.Cart).Distinct())
        {
            kept = kept.Union(await store.Insist(() => store.ReadAll(node, cart, stopped), stopped).ConfigureAwait(false));
        }

        return CapFigures.Of(store.Name, store.Merges, updates, kept, cut.To);
    }
}
