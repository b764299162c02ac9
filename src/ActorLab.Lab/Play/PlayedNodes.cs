using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The nodes of one run on the simulated machine, as the player sees them. They live in a worker, which may die.</summary>
internal sealed partial class PlayedNodes : IPlayedNodes, IInspectedNodes
{
    private const int MaxLinesInFrame = 200;

    private readonly PlayWorker _worker;
    private readonly Application _application;
    private readonly PlayedMessages _messages;
    private readonly Dictionary<string, long> _clockOffsets = [];
    private readonly Dictionary<int, TaskCompletionSource<CommandReply>> _commands = [];
    private readonly List<AkkaLogLine> _printed = [];

    /// <summary>The last lines of the program's output, the newest first.</summary>
    private AkkaLogLine[] _output = [];
    private Sighting _seen = new("0", [], [], [], []);
    private int _lastCommand;
    private long _now;

    /// <summary>Begins the run. Any earlier nodes of that worker end.</summary>
    public PlayedNodes(PlayWorker worker, Application application, StormJob job)
    {
        _worker = worker;
        _application = application;
        _messages = new PlayedMessages(Order);
        Inspector = new ClusterWatch { ClockOffset = node => _clockOffsets[node] };
        UnlessEnded(() => worker.Begin(application, job));
    }

    public ClusterWatch Inspector { get; }

    public IInspectedNodes Inspected => this;

    public IMessageFaults MessageFaults
    {
        get
        {
            RequireServing();
            return _messages;
        }
    }

    public List<Reply> Waiting { get; } = [];

    /// <summary>At the last regular moment.</summary>
    public RunStanding Standing { get; private set; } = new([], null, [], ClientsPhase.Waiting) { Requests = new(0, 0, 0, null) };

    /// <summary>The routes and messages that the program takes; none until it serves.</summary>
    public RequestForm[] Forms { get; private set; } = [];

    /// <summary>Whether any node has had an actor system with a cluster.</summary>
    public bool HasSeenCluster => _clockOffsets.Count > 0;

    /// <summary>Runs up to a time, or until the program has taken so many steps.</summary>
    /// <returns>Whether they have halted at that step.</returns>
    public bool Pass(long until, int? steps)
    {
        var isHalt = false;
        UnlessEnded(() =>
        {
            isHalt = _worker.Order(new PlayOrder.Pass(until, steps)).IsTrue;
            if (isHalt)
            {
                until = Take(_worker.Look(onlySteps: true), until);
            }
        });
        _now = until;
        return isHalt && _seen.Ending is null;
    }

    public Sight See(AkkaFrame? beforeHalt)
    {
        if (beforeHalt is null)
        {
            UnlessEnded(() => Take(_worker.Look(onlySteps: false), _now));
        }

        AkkaLogLine[] printed = [.. _printed];
        _printed.Clear();
        _output = printed.Length == 0 ? _output : [.. printed.Reverse().Concat(_output).Take(MaxLinesInFrame)];
        var akka = (beforeHalt ?? (_application.HasCluster && Standing.Nodes.Length > 0 ? InspectCluster() : WithoutCluster())) with
        {
            Now = _now,
            OwnLog = _output,
            Program = new(Standing.Overrides, Reading: [], Standing.Clients) { TypedHop = _messages.IdOf(_seen.TypedHop) },
        };
        var hash = Convert.ToUInt64(_seen.TraceHash, 16);
        return new Sight(akka, _messages.Cut(_now, printed), Standing.Verdicts, Standing.Requests, hash)
        {
            Rate = Standing.Rate > 0 || Standing.Operations.Length > 0 ? Standing.Rate : null,
            Periods = Standing.Periods,
            Operations = Standing.Operations,
            Ending = _seen.Ending is { } ending ? Secrets.Hide(ending) : null,
            ExitCode = _seen.HasEndedWell ? 0 : null,
            Struck = _seen.NewFaults.Select(fault => new DatedFault(_now, fault.Action).Trouble).FirstOrDefault(words => words is not null),
        };
    }

    /// <summary>Has the worker run one of the <see cref="PlayedCommands"/>. It ends at the moment that has its reply.</summary>
    public async Task Execute(CommandContext c)
    {
        RequireServing();
        var answered = _commands[++_lastCommand] = new();
        Order(new PlayOrder.Execute(_lastCommand, c.Call!));
        var reply = await answered.Task.ConfigureAwait(false);
        foreach (var output in reply.Outputs)
        {
            c.Repeat(OutputJson.Read(System.Text.Encoding.UTF8.GetBytes(output.ToJsonString())));
        }

        if (reply.Failure is { } failure)
        {
            throw reply.IsBadInput ? new BadInput(failure) : new CommandFailed(failure);
        }
    }

    /// <summary>The next handler of the program's stops in the worker's debugger.</summary>
    public void BreakAtNextHandler() => Order(new PlayOrder.Break());

    public T? Ask<T>(string node, string question)
        where T : class => Order(new PlayOrder.Inspect(node, question, Acts: false)).Json is { } json ? AgentJson.Read<T>(json) : null;

    public bool Crash(string node, string path) =>
        Order(new PlayOrder.Inspect(node, $"crash?path={Uri.EscapeDataString(path)}", Acts: true)).Json == "true";

    /// <returns>See <see cref="PlayedMessages.Add"/>.</returns>
    private long Take(Sighting seen, long until)
    {
        _seen = seen;
        var halt = _messages.Add(seen, until);
        _printed.AddRange(seen.Printed.Select(line => line with { At = Math.Min(line.At, until), Text = Secrets.Hide(line.Text) }));
        foreach (var fault in seen.NewFaults)
        {
            Record.Add(Math.Min((long)fault.At.TotalMicroseconds, until), fault.Action);
        }

        if (seen.Standing is { } standing)
        {
            if (Standing.Clients == ClientsPhase.Sending && standing.Clients != ClientsPhase.Sending)
            {
                _messages.NoteAllReleased();
            }

            Standing = standing;
            Forms = standing.Forms ?? Forms;
            InForce = standing.OfJournals.Aggregate(standing.Faults, (plan, fault) => plan.After(fault) ?? plan);
        }

        foreach (var reply in seen.Replies)
        {
            _commands.Remove(reply.Id, out var waiting);
            waiting!.SetResult(reply);
        }

        return halt;
    }

    private AkkaFrame InspectCluster()
    {
        var snapshots = Standing.Snapshots ?? [];
        Standing = Standing with { Snapshots = null };
        foreach (var snapshot in snapshots)
        {
            _clockOffsets[snapshot.Node.Split('.')[0]] = _now - snapshot.At;
        }

        return Inspector.Next(_now, Standing.Nodes, snapshots, InForce);
    }

    private AkkaFrame WithoutCluster()
    {
        var nodes = Standing.Nodes.Length > 0
            ? Standing.Nodes
            : [.. NodeId.Range(_application.Nodes.Count).Select(id => new NodeFrame(id.Name, NodeState.Starting))];
        var sentence = nodes.All(node => node.Life == NodeState.Down) ? "The program is not running."
            : Standing.Clients == ClientsPhase.Waiting ? "The program is starting."
            : "The program is running.";
        return new AkkaFrame(
            _now,
            Array.ConvertAll(nodes, node =>
                new AkkaNode(node.Name, node.Life, node.Life == NodeState.Paused, View: null) { IsStandalone = !_application.HasCluster }),
            [], [new AkkaSentence(AkkaTopic.Calm, [], sentence)], [], [], []);
    }

    /// <exception cref="CommandFailed">The run is over.</exception>
    private OrderAnswer Order(PlayOrder order)
    {
        OrderAnswer? answer = null;
        UnlessEnded(() => answer = _worker.Order(order));
        return answer ?? throw new CommandFailed(_seen.Ending!);
    }

    /// <summary>If the worker dies, the run ends with that sentence, and its moments stay.</summary>
    private void UnlessEnded(Action askWorker)
    {
        try
        {
            if (_seen.Ending is null)
            {
                askWorker();
            }
        }
        catch (Exception e) when (e is CannotSimulate or CommandFailed)
        {
            _seen = _seen with { Ending = e.Message };
        }
    }

    private void RequireServing()
    {
        if (_seen.Ending is not null || Standing.Clients == ClientsPhase.Waiting)
        {
            throw new CommandFailed(_seen.Ending ?? "The program is still starting at this moment: go on until it serves.");
        }
    }
}
