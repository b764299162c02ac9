using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>A run of one build of the user's project, on the simulated machine.</summary>
internal sealed class ProjectRun : PlayedRun
{
    private const int MaxOutputLines = 10_000;

    private readonly PlayWorker _worker;

    /// <param name="worker">Its earlier run can no longer go on.</param>
    /// <param name="application">The build.</param>
    /// <param name="job">Has the seed, and the storm of a failure.</param>
    /// <param name="report">Told how far a long move is.</param>
    public ProjectRun(PlayWorker worker, Application application, StormJob job, Action<string> report)
        : base(report)
    {
        _worker = worker;
        Application = application;
        Job = job;
        Open();
    }

    public Application Application { get; }

    public StormJob Job { get; }

    public override Cached<JsonObject> SetupJson => field ??= new JsonObject { ["name"] = Name, ["seed"] = Job.Seed };

    public override string Summary => Application.HasCluster
        ? $"{Counted.Of(Application.Nodes.Count, "node")} of your project, on the simulated machine."
        : "Your project, on the simulated machine.";

    /// <summary>The first moment at which the program serves; null if it never has.</summary>
    public ClusterMoment? Serving { get; private set; }

    /// <summary>The nodes as the last move has left them, which may be at a later moment than the one that is shown.</summary>
    public PlayedNodes Latest => (PlayedNodes)Nodes;

    /// <inheritdoc cref="PlayedNodes.Forms"/>
    public RequestForm[] Forms { get; private set; } = [];

    /// <summary>Whether it has the faults and operations of a file or a scenario, and so an end of its own.</summary>
    public bool HasOwnEnd => Job.Storm is not null || Application.Demands.Scenario.Length > 0;

    /// <summary>What another build's run is compared with: the end of a run that has one, and else the moment that is shown.</summary>
    public ClusterMoment End => HasOwnEnd ? Branch[^1] : Now;

    /// <summary>Goes on until the program serves, or has ended.</summary>
    public void AwaitServing()
    {
        while (Now is { Ending: null, Akka.Program.Clients: ClientsPhase.Waiting })
        {
            Next();
        }

        Serving = Now.Akka.Program!.Clients == ClientsPhase.Waiting ? null : Now;
        Forms = Latest.Forms;
    }

    /// <summary>
    /// Plays a run that has an end. If it fails, it shows the moment at which a check broke. If only the whole history shows the failure,
    /// it shows the first fault.
    /// </summary>
    public void PlayToEnd()
    {
        var from = Now;
        while (Now.Ending is null)
        {
            Take(TimePasses);
        }

        var later = Branch.Take((from.Number + 1)..^1).ToList();
        if (Now.BrokenSince(from) is not null)
        {
            Show(later.Find(moment => moment.BrokenSince(from) is not null) ?? later.Find(moment => moment.Struck is not null) ?? Now);
        }
    }

    /// <summary>Takes the commands that have led to the shown moment of another build's run, as long after it began to serve.</summary>
    /// <returns>Why a command was left out; null if none was.</returns>
    public string? Repeat(ProjectRun earlier) => Serving is null ? null : Repeat(earlier.StepsTo(earlier.Now));

    /// <summary>Takes the steps of any build's branch, from the moment at which this build began to serve.</summary>
    /// <returns>Why a command was left out; null if none was.</returns>
    /// <exception cref="CommandFailed">It has never served.</exception>
    public string? Repeat(BranchSteps steps)
    {
        var start = Serving ?? throw new CommandFailed("This build has not started, so it cannot take any steps.");
        Cursor.Clear();
        Show(start);
        return Restore(steps.Commands.Select(command => TimedMove.Of(start.Time + command.Time, command.Line))
            .Append(TimedMove.Of(start.Time + steps.Length, "")));
    }

    public BranchSteps StepsTo(ClusterMoment last)
    {
        var start = (Serving ?? last).Time;
        var commands = TimedMove.UpTo(last, last.Time).Select(TimedMove.Parse).Where(move => move.Line != "" && move.Time >= start);
        return new BranchSteps([.. commands.Select(move => (move.Time - start, move.Line))], Math.Max(0, last.Time - start));
    }

    /// <summary>The same run up to a moment, in another worker.</summary>
    public ProjectRun CopyUpTo(ClusterMoment moment, PlayWorker worker, Breakpoint? breakpoint = null)
    {
        var copy = new ProjectRun(worker, Application, Job with { Breakpoint = breakpoint }, _ => { });
        foreach (var earlier in moment.Path().Skip(1))
        {
            copy.Take(earlier.Move);
        }

        return copy;
    }

    /// <summary>The HTTP requests that the reader has sent up to the moment that is shown, each with the path of its program.</summary>
    public List<(string Program, HandRequest Request)> SentRequests() =>
    [
        .. from line in Now.Path().Select(moment => moment.Command).OfType<string>()
           where Playground.Commands.WordsOf(line) is [RequestCommands.Name, HandRequest.Http, ..]
           let given = Commands.ArgumentsOf(line)
           select (Application.ProgramOf(given.NodeOrNull("node") ?? "n1").Path, RequestCommands.RequestIn(given)),
    ];

    protected override IPlayedNodes StartNodes() => new PlayedNodes(_worker, Application, Job);

    protected override ClusterMoment PassTime(TimeSpan until, int? steps, MomentMaker see) =>
        see(Latest.Pass((long)until.TotalMicroseconds, steps));

    protected override HostCommands CommandsOfHost(ClusterMoment moment)
    {
        var ofWorker = new PlayedCommands(Application);
        var output = FaultSyntax.Reading("program output", "Shows the last 10,000 lines that the program has printed or logged.");
        return new HostCommands([.. ofWorker.OfMembers.Select(Forwarded)], Application.StopLimit, palettes =>
        [
            .. Application.HasCluster ? palettes : WithoutInspector(palettes),
            new Palette("program", "Read all that the program has printed.", [output.Doing(ShowOutput)]),
            .. ofWorker.Palettes(palettes).Where(own => palettes.All(other => other.Name != own.Name))
                .Select(own => own with { Commands = [.. own.Commands.Select(Forwarded)] }),
        ]);

        // Even a command that only reads sends a request, so it is a move.
        Command Forwarded(Command command) =>
            command with { OnlyReads = false, Handler = (c, _) => ((PlayedNodes)Reach(moment)).Execute(c) };

        // A node has an inspector only as a member of a cluster. The fields of actors come from the record.
        static IEnumerable<Palette> WithoutInspector(IEnumerable<Palette> palettes) => palettes.Where(palette => palette.Name != "remote")
            .Select(palette => palette.Name != "actor" ? palette
                : palette with { Commands = [.. palette.Commands.Where(command => command.Name == "fields")] });

        void ShowOutput(CommandContext c)
        {
            foreach (var line in moment.Path().SelectMany(earlier => earlier.Messages.Printed).TakeLast(MaxOutputLines))
            {
                c.Line($"{ClusterMoment.NameOf(line.At)} {line.Node}: {line.Text}");
            }
        }
    }
}
