using System.Collections.Concurrent;
using System.CommandLine;
using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>
/// <c>lab experiment pacelc</c>. One call is under way at a time, and the levels take turns, so that they do not delay each other
/// and other work on the machine hits all of them alike. Throughput is measured afterwards, one level at a time.
/// </summary>
internal sealed class PacelcExperiment : IExperiment
{
    private const int MaxLinks = 6;
    private const int WarmUpRounds = 10;

    private readonly Option<int> _nodes = ExperimentLab.NodesSwitch(3);
    private readonly Option<int[]> _links = Switches.Numbers("--links", "One-way delays between nodes in ms", [1, 10, 50], 200);
    private readonly Option<int> _samples = Switches.Number("--samples", "Writes and reads for each level and delay", 20, 1, 1000);
    private readonly Option<int> _clients = Switches.Number("--clients", "Concurrent clients while throughput is measured", 8, 1, 64);
    private readonly Option<bool> _live = ExperimentLab.LiveSwitch();

    public string Name => "pacelc";

    public string Question => "What does consistency cost while the network works?";

    public IEnumerable<Option> Options => [_nodes, _links, _samples, _clients, _live];

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (nodes, rounds, links) = (given.GetValue(_nodes), given.GetValue(_samples), given.GetRequiredValue(_links).ToSet());
        if (links.Count > MaxLinks)
        {
            throw new BadInput($"--links takes up to {MaxLinks} delays, not {links.Count}.");
        }

        output.Progress($"starting {nodes} nodes");
        await using var lab = await ExperimentLab.Start(start, nodes, nodes, electionMillis: 2000, stopped).ConfigureAwait(false);
        var levels = LevelsOf(new StoreClients(lab.Client, nodes, TimeSpan.FromSeconds(10)));
        await lab.WarmUp(levels.Select(level => level.Store), stopped).ConfigureAwait(false);
        await Measure(lab, levels, 0, Math.Min(rounds, WarmUpRounds), Stopwatch.StartNew(), [], stopped).ConfigureAwait(false);
        if (given.GetValue(_live))
        {
            await lab.ShowLive(stopped).ConfigureAwait(false);
        }

        var (clock, bands, samples) = (Stopwatch.StartNew(), new List<Band>(), new ConcurrentQueue<(Level, PacelcSample)>());
        foreach (var link in links)
        {
            output.Progress($"links of {link} ms");
            lab.Show($"PACELC, median latency in ms: measuring links of {link} ms", page => PacelcView.Table(page, FiguresOf(samples)));
            await lab.Delay(link, stopped).ConfigureAwait(false);
            var from = clock.Elapsed.TotalSeconds;
            await Measure(lab, levels, link, rounds, clock, samples, stopped).ConfigureAwait(false);
            bands.Add(new Band(from, clock.Elapsed.TotalSeconds, $"{link} ms"));
        }

        var (figures, clients) = (FiguresOf(samples), given.GetValue(_clients));
        foreach (var link in links)
        {
            output.Progress($"throughput with links of {link} ms");
            lab.Show($"PACELC, answered calls a second: measuring links of {link} ms", page => PacelcView.ThroughputTable(page, figures));
            await lab.Delay(link, stopped).ConfigureAwait(false);
            foreach (var (i, level) in levels.Index())
            {
                var rate = await Throughput(lab, level, link, clients, (rounds + 1) / 2, stopped).ConfigureAwait(false);
                figures[i] = figures[i] with { Throughput = [.. figures[i].Throughput, rate] };
            }
        }

        output.Line("The measurement", Tone.Strong);
        Tables(output);
        PublishedStore.Show(output);
        await lab.ShowResult(Tables, stopped).ConfigureAwait(false);
        return new Findings(new { nodes, clients, levels = figures, published = PublishedStore.All }, PacelcView.Panels(figures, bands));

        void Tables(OutputWriter to)
        {
            to.Line($"{nodes} nodes, {Counted.Of(rounds, "sample")} each. Median latency in ms; @10 means that a message between nodes takes 10 ms.");
            PacelcView.Table(to, figures);
            to.Line($"Answered calls a second, with {Counted.Of(clients, "client")} calling without a pause.");
            PacelcView.ThroughputTable(to, figures);
        }
    }

    private static PacelcFigures[] FiguresOf(IEnumerable<(Level Level, PacelcSample Sample)> samples) =>
        [.. samples.GroupBy(one => one.Level, one => one.Sample).Select(of => new PacelcFigures(of.Key.Name, of.Key.Store.Name, [.. of]))];

    private static List<Level> LevelsOf(StoreClients clients) =>
    [
        new("local", clients.Crdt("register")),
        new("local", clients.Quorum(1)),
        new("local read", clients.Raft("raft --stale", stale: true), AtLeader: true),
        new("quorum", clients.Quorum(clients.Majority)),
        new("linearizable", clients.Quorum(clients.Majority, writeBack: true)),
        new("linearizable", clients.Raft("raft at the leader"), AtLeader: true),
        new("linearizable", clients.Raft("raft at a follower")),
    ];

    private static async Task Measure(
        ExperimentLab lab, List<Level> levels, int link, int rounds, Stopwatch clock, ConcurrentQueue<(Level, PacelcSample)> samples, CancellationToken stopped)
    {
        var key = $"link{link}";
        for (var round = 0; round < rounds; round++)
        {
            var nodes = await lab.LeaderFirst(stopped).ConfigureAwait(false);
            foreach (var level in levels)
            {
                var (store, node) = (level.Store, nodes[level.AtLeader ? 0 : 1]);
                var write = await Answered(store, () => store.Add(node, key, [], round, stopped)).ConfigureAwait(false);
                var elsewhere = await Answered(store, () => store.Read(nodes[^1], key, stopped)).ConfigureAwait(false);
                var read = await Answered(store, () => store.Read(node, key, stopped)).ConfigureAwait(false);
                samples.Enqueue((level, new PacelcSample(
                    Math.Round(write.Began, 3), link, Math.Round(read.Millis, 2), Math.Round(write.Millis, 2), !elsewhere.Reply.Items.Contains(round))));
            }
        }

        async Task<TimedCall> Answered(StoreClient store, Func<Task<StoreReply>> call)
        {
            var timed = await TimedCall.Of(clock, call).ConfigureAwait(false);
            return timed.Reply.Outcome == Outcome.Ok ? timed : throw new CommandFailed($"{store.Name} failed although no link was cut: {timed.Reply.Error}");
        }
    }

    /// <summary>Each client has its own key, and makes its next call when the last has ended: first all write, then all read.</summary>
    private static async Task<LinkThroughput> Throughput(ExperimentLab lab, Level level, int link, int clients, int calls, CancellationToken stopped)
    {
        var node = (await lab.LeaderFirst(stopped).ConfigureAwait(false))[level.AtLeader ? 0 : 1];
        var writes = await PerSecond((key, item) => level.Store.Add(node, key, [], item, stopped)).ConfigureAwait(false);
        return new LinkThroughput(link, await PerSecond((key, _) => level.Store.Read(node, key, stopped)).ConfigureAwait(false), writes);

        async Task<double> PerSecond(Func<string, int, Task<StoreReply>> call)
        {
            var (clock, made, answered) = (Stopwatch.StartNew(), new int[clients], 0);
            await new Pace(clients).Drive(
                async client =>
                {
                    var reply = await call($"client{client}", made[client]++).ConfigureAwait(false);
                    Interlocked.Add(ref answered, reply.Outcome == Outcome.Ok ? 1 : 0);
                    return made[client] < calls;
                },
                stopped).ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested();
            return Math.Round(answered / clock.Elapsed.TotalSeconds, 1);
        }
    }

    private sealed record Level(string Name, StoreClient Store, bool AtLeader = false);
}
