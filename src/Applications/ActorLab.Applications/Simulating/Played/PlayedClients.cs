using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;
using ActorLab.Workbench;
using Call = ActorLab.Controller.Call;

namespace ActorLab.Applications;

/// <summary>What a person does to a played run through its <see cref="Runner"/>: the load, single requests, faults, and the end.</summary>
/// <param name="cluster">Of the run.</param>
/// <param name="isOpenEnded">False for a storm or a scenario, which has its own operations and its own end.</param>
internal sealed class PlayedClients(SimulatedCluster cluster, bool isOpenEnded) : IRequestHost
{
    private const int UsualRate = 4;

    /// <summary>The faults of a storm that begins in the middle of a run. These need nothing prepared at its start.</summary>
    private const string LateFaults = "partition,crash,stop,pause,slow";

    private static readonly TimeSpan WhileIdle = TimeSpan.FromMilliseconds(100);

    private readonly TaskCompletionSource<RunResult> _final = new();
    private readonly List<SteadyLoad> _loads = [];
    private RunClients _clients = null!;
    private IFaultTarget _target = null!;
    private RequestForm[]? _forms;
    private int _ownRate = isOpenEnded && HasOperations(cluster.Application) ? UsualRate : 0;
    private TimeSpan _patience;
    private long _requests;
    private bool _hasChangedByHand;

    public SimulatedCluster Cluster => cluster;

    public bool IsOpenEnded => isOpenEnded;

    public bool HasWorkloads => HasOperations(cluster.Application);

    public ClientsPhase Phase { get; private set; } = ClientsPhase.Waiting;

    /// <summary>Told when the faults are over.</summary>
    public required Action Finishing { get; init; }

    public AppWorkload Workload { get; private set; } = null!;

    /// <summary>Null until the whole history is checked.</summary>
    public RunResult? Final => _final.Task.IsCompleted ? _final.Task.Result : null;

    public int Rate => Phase == ClientsPhase.Sending ? _ownRate + _loads.Sum(load => load.Rate) : 0;

    private Dictionary<string, GuessOrder> Programs =>
        field ??= World.Current.WaitOutside(() => HandledMessages.OrdersFor(cluster.Application.Nodes.Select(program => program.Path)));

    public Run Steer(Run run, AppWatch users, TimeSpan patience)
    {
        _patience = patience;
        Workload = (AppWorkload)run.Workload;
        var steered = run with
        {
            ShareClients = Begin,
            Aimed = (target, stopped) =>
            {
                _target = target;
                return run.Aimed!(target, stopped);
            },
            Finish = stopped =>
            {
                EndFaults();
                return run.Finish(stopped);
            },
        };
        if (!isOpenEnded)
        {
            return steered;
        }

        Workload.IsInDoubt = key => Phase == ClientsPhase.Sending && users.IsInDoubt(key);
        return steered with { Load = Load, IsTimeUp = () => Phase != ClientsPhase.Sending, EndsAtFailure = false };
    }

    public void Conclude(RunResult result)
    {
        Phase = ClientsPhase.Finished;
        _final.SetResult(result);
    }

    /// <summary>Ends the faults, and then checks the whole history.</summary>
    public Task<RunResult> Finish()
    {
        if (isOpenEnded)
        {
            EndFaults();
        }

        return _final.Task;
    }

    /// <summary>From now on the threads and the faults follow another seed. Then it finishes.</summary>
    /// <exception cref="CommandFailed">The run has faults of its own.</exception>
    public async Task<RunResult> Storm(LateStorm storm)
    {
        if (!isOpenEnded)
        {
            throw new CommandFailed("This run has the faults of its file or its scenario.");
        }

        Dice.Salt = Dice.Scramble((ulong)storm.Seed);
        await storm.Play(cluster.Application.HasCluster ? LateFaults : "crash,pause", cluster.Application, _patience, action =>
        {
            if (Phase == ClientsPhase.Sending)
            {
                Strike(action);
            }
        }).ConfigureAwait(false);
        return await Finish().ConfigureAwait(false);
    }

    public void Strike(FaultAction action) => _ = _target.Strike(action, CancellationToken.None);

    public RequestForm[]? TakeForms()
    {
        var forms = _forms;
        _forms = null;
        return forms;
    }

    /// <summary>The history lacks what was written by hand, so a check of the history may blame the program for that.</summary>
    public RunFinding Excused(RunFinding finding)
    {
        if (!_hasChangedByHand || finding is not { IsBroken: true, Basis: Basis.Clients })
        {
            return finding;
        }

        var sentence = $"{finding.Sentence} This check does not know the requests that you wrote, and those may be the cause.";
        return finding with { Verdict = VerdictKind.Undecided, Sentence = sentence, Headline = null };
    }

    /// <exception cref="CommandFailed">The description's load cannot be changed.</exception>
    public void SetRate(int rate) => _ownRate = isOpenEnded
        ? rate
        : throw new CommandFailed("This run has the operations of its file or its scenario, and no load to change.");

    /// <summary>It joins the history, because later reads may see its effect.</summary>
    public Task<HistoryOperation> Send(Call call) => _clients.Send(call, CancellationToken.None);

    /// <summary>The named node, or else the first that serves.</summary>
    /// <exception cref="CommandFailed">It is not running.</exception>
    public SimulatedNode Asked(string? name) =>
        cluster.Nodes.Where(node => node.IsRunning && node.Name == (name ?? node.Name)).OrderByDescending(Serves).FirstOrDefault()
        ?? throw new CommandFailed(name is null ? "No node is running." : $"{name} is down or paused, so it cannot answer.");

    string IRequestHost.Asked(string? node) => Asked(node).Name;

    public async Task<NodeAnswer> Send(string name, string verb, HandRequest request)
    {
        var node = cluster[new NodeId(name)];
        _hasChangedByHand |= verb != HandRequest.Http || request.Kind != "GET";
        var order = RequestCommands.OrderOf(verb, request with { Assemblies = Programs[ProgramOf(node)].Assemblies }, ++_requests);
        try
        {
            return await node.Ask(new NodeRequest("operations", order, order.Limit), CancellationToken.None).ConfigureAwait(false);
        }
        catch (NodeSilent silent)
        {
            return NodeAnswer.Silent(node.Name, silent);
        }
    }

    public int Loads => _loads.Count;

    public void Repeat(string like, string verb, HandRequest request, int rate)
    {
        var load = new SteadyLoad(rate);
        _loads.Add(load);
        _ = KeepSending();

        async Task KeepSending()
        {
            for (var turn = 0; _loads.Contains(load) && Phase == ClientsPhase.Sending; turn++)
            {
                var same = cluster.Nodes.Where(node => ProgramOf(node) == ProgramOf(cluster[new NodeId(like)])).ToList();
                var serving = same.Exists(Serves) ? same.FindAll(Serves) : same;
                _ = Send(serving[turn % serving.Count].Name, verb, request);
                await Task.Delay(TimeSpan.FromSeconds(1) / rate).ConfigureAwait(false);
            }
        }
    }

    public void EndLoads() => _loads.Clear();

    private static bool HasOperations(Application application) => new AppWorkload(application).Count > 0;

    private static bool Serves(SimulatedNode node) => node.IsRunning && node.Status() is ("Up", true);

    private string ProgramOf(SimulatedNode node) => cluster.Application.ProgramOf(node.Name).Path;

    /// <summary>Listing runs the program's code, so it happens at this one step, and never in a storm that must repeat.</summary>
    private void Begin(RunClients clients)
    {
        _clients = clients;
        Phase = ClientsPhase.Sending;
        if (!isOpenEnded)
        {
            return;
        }

        // Like a load balancer, the clients leave out the nodes that are not ready. If none is, the requests are lost.
        clients.Rests = node => Phase == ClientsPhase.Sending && !Serves(cluster[node]) && cluster.Nodes.Any(Serves);
        _forms =
        [
            .. from node in cluster.Nodes.DistinctBy(ProgramOf)
               let listed = node.Peek("POST", "forms", Programs[ProgramOf(node)])
               from form in AgentJson.Read<RequestForm[]>(listed?.ToJsonString() ?? "[]")
               select form,
        ];
    }

    private void EndFaults()
    {
        if (Phase == ClientsPhase.Sending)
        {
            Phase = ClientsPhase.Finishing;
            Finishing();
        }
    }

    /// <summary>After the faults, the runner needs requests to see the nodes recover.</summary>
    private async Task Load(RunClients clients, CancellationToken over, CancellationToken abandoned)
    {
        var operate = clients.Operator(Workload.Clients.Count, abandoned);
        var open = new List<Task>();
        for (var turn = 0; !over.IsCancellationRequested;)
        {
            var rate = Phase == ClientsPhase.Sending ? _ownRate : UsualRate;
            if (rate > 0)
            {
                open.RemoveAll(operation => operation.IsCompleted);
                open.Add(operate(turn++));
            }

            await Task.Delay(rate > 0 ? TimeSpan.FromSeconds(1) / rate : WhileIdle, over)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAll(open).ConfigureAwait(false);
    }

    private sealed class SteadyLoad(int rate)
    {
        public int Rate => rate;
    }
}
