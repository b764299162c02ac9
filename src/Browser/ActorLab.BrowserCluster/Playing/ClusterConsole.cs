using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The console at one moment of a run. No time passes while a command runs, so a request ends at a later moment.</summary>
public sealed class ClusterConsole
{
    private readonly Set<NodeId> _ids;
    private readonly Func<IPlayedNodes> _reach;
    private readonly HostCommands _host;
    private readonly int _moment;
    private readonly bool _hasCluster;

    /// <param name="now">What was seen.</param>
    /// <param name="reach">Brings the nodes to that moment, which can take a while.</param>
    /// <param name="host">What only these nodes have.</param>
    public ClusterConsole(ClusterMoment now, Func<IPlayedNodes> reach, HostCommands host)
    {
        _host = host;
        _ids = [.. now.Akka.Nodes.Select(node => new NodeId(node.Name))];
        _reach = reach;
        _moment = now.Number;
        _hasCluster = !now.Akka.Nodes.All(node => node.IsStandalone);
        var verdict = FaultSyntax.Verdict with { Parameters = [FaultSyntax.Verdict.Parameters[0].Optional()], Example = "live verdict" };
        var tail = LogSyntax.Tail with { Parameters = [LogSyntax.Grep, LogSyntax.OfNodes, LogSyntax.Lines.Or(40)] };
        var inspector = new InspectorPalettes(new StandingCluster(() => now.Akka, () => reach().Inspected));
        var nodes = new NodeFaultCommands(reach);
        var network = new NetworkFaultCommands(reach, rule => reach().Admit(rule), () => reach().LastRule + 1);
        Palette[] ofCluster = [InspectorPalettes.With(inspector.Cluster, host.OfMembers), inspector.Sharding];
        Command?[] ofProcesses =
            [.. nodes.Common, host.CanStarve ? nodes.Starve : null, nodes.Stop(host.StopsWithin), nodes.Start, nodes.Restart, host.AddNode];
        Palettes = new PaletteSet(host.AddOwn(
        [
            .. _hasCluster ? ofCluster : [],
            InspectorPalettes.With(inspector.Actor, [MessageCommands.QueriesAt(now).Fields]),
            inspector.Remote,
            new Palette("node", FaultSyntax.NodeSummary,
            [
                .. ofProcesses.OfType<Command>(),
                FaultSyntax.List.Doing(c =>
                    c.Table(["node", "process"], now.Akka.Nodes.Select(Cell[] (node) => [node.Name, node.Life.ToWord()]))),
            ]),
            new Palette("partition", PartitionSyntax.Summary,
            [
                .. network.Partitions("n1|n2,n3"), network.Heal,
                PartitionSyntax.Show.Doing(c =>
                    PartitionSyntax.ShowCuts(c, now.Faults.Cuts.Any(LeaseLinks.Has) ? _ids.Add(LeaseLinks.Store) : _ids, now.Faults.Cuts)),
            ]),
            new Palette("link", "Delay or drop the packets between nodes.",
            [
                network.Adding(LinkSyntax.Drop), network.Adding(LinkSyntax.Delay), network.Clear,
                LinkSyntax.Show.Doing(c => c.Table(LinkSyntax.Columns, now.Faults.Links.Select(LinkSyntax.RowOf))),
            ]),
            new Palette("journal", JournalFaultCommands.Summary, new JournalFaultCommands(reach).All),
            new MessageCommands(now, reach).Palette,
            new Palette("log", LogSyntax.Summary, [tail.Doing(c => ShowLog(c, now)), LogSyntax.Peek.Doing(c => ShowLog(c, now))]),
            new Palette("live", "The verdict.",
                [verdict.Doing(c => VerdictTable.Show(c, now.Verdicts, ClusterMoment.NameOf)), Commands.SaveSpec]),
        ]));
    }

    public PaletteSet Palettes { get; }

    /// <exception cref="BadInput">It is none of these commands.</exception>
    public bool OnlyReads(string line) => Parse(line).Command.OnlyReads;

    /// <inheritdoc cref="OnlyReads" path="/exception"/>
    public CommandContext ArgumentsOf(string line) => Parse(line).Given;

    /// <summary>A refusal is thrown, unless the command only reads and has printed something.</summary>
    public Reply Run(string line)
    {
        var (command, given) = Parse(line);
        var reply = new Reply($"{_moment} {line}");
        Task work;
        try
        {
            work = command.Handler!(given.WritingTo(reply.Outputs.Add), CancellationToken.None);
        }
        catch (CommandFailed failure)
        {
            work = Task.FromException(failure);
        }

        reply.Await("the nodes", TimeSpan.MaxValue, () => work.IsCompleted, () => work.GetAwaiter().GetResult());
        reply.Poll(TimeSpan.Zero);
        if (reply.Failure is { } refusal && (reply.Outputs.Count == 0 || !command.OnlyReads))
        {
            throw refusal;
        }

        if (reply.IsWaiting)
        {
            _reach().Waiting.Add(reply);
        }

        return reply;
    }

    private static void ShowLog(CommandContext c, ClusterMoment now)
    {
        const string source = "akka";
        var wanted = now.Path().SelectMany(moment => moment.Lines)
            .Where(line => LogSyntax.IsWanted(c, line.Node, line.Level, source, line.Text)).ToList();
        var shown = wanted.TakeLast((int)c.Integer("lines")).ToList();
        if (shown.Count < wanted.Count || wanted.Count == 0)
        {
            c.Line(wanted.Count == 0 ? "No line matches." : $"The last {shown.Count:N0} of {wanted.Count:N0} lines:", Tone.Dim);
        }

        foreach (var line in shown)
        {
            LogSyntax.Show(c, ClusterMoment.NameOf(line.At), line.Node, line.Level, source, line.Text);
        }
    }

    private (Command Command, CommandContext Given) Parse(string line)
    {
        var namesLease = _host.WithLeases is not null && Commands.WordsOf(line) is ["partition", ..]
            && line.Contains(LeaseLinks.Store.Name, StringComparison.Ordinal);
        if (!_hasCluster && Commands.WordsOf(line) is ["cluster" or "cluster-sharding", ..])
        {
            throw new CommandFailed("This program has no cluster.");
        }

        var (palette, name, given) = Commands.Parse(line, Palettes, namesLease ? _ids.Add(LeaseLinks.Store) : _ids, WhyAbsent);
        var withLease = namesLease ? _host.WithLeases!(name) : null;
        return (withLease ?? Palettes.Find(palette, name).Command, given);
    }

    private static string? WhyAbsent(string palette, string command) => (palette, command) switch
    {
        (_, "tail") or ("cluster", "status" or "leader") => "is for a cluster of processes. Here the stage shows that.",
        ("journal", "show") or ("fault", _) or ("log", "export") or ("live", "plan") or ("partition", "flap") =>
            "needs a cluster of processes: lab up --run akka starts one.",
        ("request", _) => "needs a web application.",
        _ => null,
    };
}
