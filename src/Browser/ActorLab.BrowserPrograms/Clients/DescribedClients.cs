using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Runs a description with the <see cref="Runner"/>, the workloads and the judges of <c>lab simulate</c>. Only the faults differ: the
/// reader chooses them, and says when they are over. A description with a scenario is over after its last step. Until then, the page
/// shows what a running lab can check.
/// </summary>
internal sealed class DescribedClients
{
    private const int UsualRate = 4;

    /// <summary>The clients wait this long for all nodes. If they came at once, the first node would get all shards.</summary>
    private static readonly TimeSpan OpensBy = TimeSpan.FromSeconds(15);

    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly LiveCluster _cluster;
    private readonly LoadedProgram _program;
    private readonly AppManifest _manifest;
    private readonly AppWatch _watch;
    private readonly Func<string, ProgramProcess?> _processOf;
    private readonly Func<RunFinding?> _crash;
    private readonly ScenarioPlayer _scenario;
    private readonly AnswerCheck? _answers;
    private readonly TaskCompletionSource _begun = new();
    private readonly TaskCompletionSource _finished = new();
    private RunClients? _clients;
    private RunFinding[] _final = [];

    /// <param name="cluster">Its nodes start after this.</param>
    /// <param name="program">With a description.</param>
    /// <param name="watch">Is told of every request until the faults are over.</param>
    /// <param name="processOf">See <see cref="TabNodes"/>.</param>
    /// <param name="crash">Gives the first crash of a process, if any has crashed.</param>
    public DescribedClients(
        LiveCluster cluster, LoadedProgram program, AppWatch watch, Func<string, ProgramProcess?> processOf, Func<RunFinding?> crash)
    {
        _cluster = cluster;
        _program = program;
        _manifest = program.Manifest!;
        _watch = watch;
        _processOf = processOf;
        _crash = crash;
        _answers = cluster.Setup.AnswersFrom is { } second ? new AnswerCheck(second) : null;
        Nodes = new TabNodes(cluster, processOf) { Findings = JudgeNodes };
        _scenario = new ScenarioPlayer(Nodes, _manifest.Demands);
        cluster.Loop.Post(cluster.Loop.Driver, new Action(() => _ = Drive()));
    }

    public TabNodes Nodes { get; }

    public ClientsPhase Phase { get; private set; } = ClientsPhase.Waiting;

    /// <summary>Null while the clients wait.</summary>
    public AppWorkload? Workload { get; private set; }

    /// <summary>Why the description could not be run, as a sentence; null if it could.</summary>
    public string? Failure { get; private set; }

    public bool HasWorkloads => _manifest.Workloads.Any(workload => workload.Kind != WorkloadKind.Check);

    /// <summary>Whether the stored data was erased on purpose, so that the whole history can no longer be checked.</summary>
    public bool HasLostHistory { get; set; }

    /// <summary>Ends when the clients have begun to send.</summary>
    public Task Begun => _begun.Task;

    /// <summary>Sends an operation from the console. It joins the history, because later reads may see its effect.</summary>
    public Task<HistoryOperation> Send(Call call) => _clients!.Send(call, CancellationToken.None);

    /// <summary>A node that was added runs what the last of the description's nodes runs.</summary>
    public bool HasClientsOn(NodeId node)
    {
        var place = Nodes.Ids.ToList().IndexOf(node);
        return place >= 0 && _program.Nodes[Math.Min(place, _program.Nodes.Count - 1)].Manifest.HasClients;
    }

    /// <summary>Ends the faults, and then checks the whole history.</summary>
    /// <returns>What the judges have found.</returns>
    public async Task<RunFinding[]> Finish()
    {
        EndFaults();
        await _finished.Task.ConfigureAwait(false);
        return _final;
    }

    /// <summary>Once the whole history is checked, that verdict counts, and whatever the running checks find broken.</summary>
    public RunFinding[] Revise(List<RunFinding> running, long now)
    {
        if (Phase == ClientsPhase.Finished)
        {
            var broken = running.FindAll(verdict => verdict.Verdict == VerdictKind.Violated || verdict.Name == ProgramRequests.Name);
            running = [.. broken, .. _final.Where(verdict => !broken.Exists(other => other.Name == verdict.Name))];
        }
        else if (Phase == ClientsPhase.Finishing || _manifest.Demands.Scenario.Length > 0)
        {
            var (name, sentence) = Phase == ClientsPhase.Finishing
                ? (WatchedOrders.WholeHistory, "The nodes recover, and then the last reads are sent.")
                : (ScenarioPlayer.Name, "Its steps are under way.");
            running.Add(new RunFinding(name, Basis.Clients, VerdictKind.Undecided, sentence));
        }

        return _answers?.AddTo(running, now) ?? [.. running];
    }

    private void EndFaults()
    {
        if (Phase == ClientsPhase.Sending)
        {
            Phase = ClientsPhase.Finishing;
            Nodes.Watch = null;
        }
    }

    private async Task Drive()
    {
        try
        {
            while (!Nodes.Ids.All(Nodes.Serves) && (_cluster.Loop.Now < OpensBy || !Nodes.Ids.Any(Nodes.Serves)))
            {
                await Task.Delay(Poll).ConfigureAwait(false);
            }

            var workload = new AppWorkload(_program.ToApplication(_cluster))
            {
                IsInDoubt = key => Phase == ClientsPhase.Sending && _watch.IsInDoubt(key),
                Route = client => new Address(RouteOf(client.Node), client.Role),
            };
            if (workload.Clients.IsEmpty)
            {
                throw new CommandFailed("The description has operations, but no node with clients.");
            }

            await _scenario.SetUp(workload.Clients[0].Node, CancellationToken.None).ConfigureAwait(false);
            if (!_program.IsBank)
            {
                await AppWorkload.WarmUp(WithOneKeyEach(workload.Application), Nodes, CancellationToken.None).ConfigureAwait(false);
            }

            Workload = workload;
            var result = await Runner.Do(RunOf(workload), _ => { }, CancellationToken.None).ConfigureAwait(false);
            _final = [.. WatchedOrders.VerdictsOf(result, Reported.Now)];
            Phase = ClientsPhase.Finished;
            _finished.SetResult();
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            Failure = error is CommandFailed ? error.Message : $"The description could not be run: {error.GetBaseException().Message}";
        }
    }

    private Run RunOf(AppWorkload workload)
    {
        var rate = _cluster.Setup.Rate > 0 ? _cluster.Setup.Rate : UsualRate;
        var model = new Lazy<ClusterApp>(_program.CreateDescription);
        var faultsEnded = TimeSpan.Zero;
        var recovery = RecoveryTime.For(_cluster.Judges.LongestWait);
        Seq<JudgeOfRun> ofShare =
            _manifest.Demands.MinAnswered is { } share ? [(history, _) => AppJudges.JudgeShare(history, faultsEnded, share)] : [];
        return new Run(Nodes, workload, FaultPlan.None, [.. AppJudges.Of(workload, query => Step(model.Value, query)), .. ofShare])
        {
            Seed = _cluster.Setup.Seed,
            Time = TimeSpan.FromDays(1),
            IsTimeUp = () => Phase != ClientsPhase.Sending,
            Pace = new Pace(Clients: Math.Max(workload.Clients.Count, rate * (int)AppWorkload.Limit.TotalSeconds), rate),
            RecoversWithin = recovery,
            AtRest = (clients, stopped) => new CrashTrial(Nodes, workload, clients, recovery).Judge(stopped),
            ShareClients = Begin,
            Aimed = PlayScenario,
            Finish = _ =>
            {
                faultsEnded = TimeSpan.FromMicroseconds(_clients!.Now);
                return Task.CompletedTask;
            },
            Excuse = (result, judges, stopped) => GapExcuses.Apply(result, judges, _cluster.Judges.Overlaps, staysBroken: false, stopped),
        };
    }

    /// <summary>That shows whether the application serves. Reading all keys would only make the reader wait.</summary>
    private static Application WithOneKeyEach(Application application) =>
        application with { Workloads = [.. application.Workloads.Select(workload => workload with { Keys = Math.Min(workload.Keys, 1) })] };

    /// <summary>
    /// A node that was added takes the requests of one that does not serve. In the bank any node does, so its outages meet the whole load.
    /// </summary>
    private NodeId RouteOf(NodeId node) => Phase != ClientsPhase.Sending || Nodes.Serves(node)
        ? node
        : Nodes.Ids.Skip(_program.IsBank ? 0 : _program.Nodes.Count).Where(Nodes.Serves).Where(HasClientsOn).DefaultIfEmpty(node).Last();

    private static ModelAnswer Step(ClusterApp description, ModelQuery query)
    {
        try
        {
            return description.Step(query);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw new CommandFailed(error.Message);
        }
    }

    /// <summary>Like a load balancer, the clients leave out the nodes that are not ready. If none is, the requests are lost.</summary>
    private void Begin(RunClients clients)
    {
        _clients = clients;
        clients.Rests = node => Phase == ClientsPhase.Sending
            && (_cluster.Setup.Rate == 0 || (!Nodes.Serves(RouteOf(node)) && Workload!.Clients.Any(client => Nodes.Serves(client.Node))));
        Nodes.Watch = WatchOrder;
        Phase = ClientsPhase.Sending;
        if (_program.IsBank && _cluster.Setup.Rate > 0)
        {
            _ = BankOpening.ReadFirstAccounts(Workload!, clients, new TabNodes(_cluster, _processOf));
        }

        _begun.SetResult();
    }

    private async Task PlayScenario(IFaultTarget target, CancellationToken stopped)
    {
        if (_manifest.Demands.Scenario.Length > 0)
        {
            await _scenario.Play(target, stopped).ConfigureAwait(false);
            EndFaults();
        }
    }

    private Action<NodeAnswer>? WatchOrder(string node, OperationOrder order) => WatchedOrders.Watch(
        _watch, _manifest.Workloads, node, order, () => Reported.Now,
        (pending, outcome) => _answers?.Ended(pending, Reported.Now, outcome));

    /// <summary>The runner would end the faults at the first broken finding. The reader goes on, and the page shows it anyway.</summary>
    private Seq<RunFinding> JudgeNodes()
    {
        if (Phase == ClientsPhase.Sending)
        {
            return [];
        }

        var ofCluster = _cluster.Judges.JudgeCluster(Reported.Now);
        Seq<RunFinding> scenario = _manifest.Demands.Scenario.Length > 0 ? [_scenario.Finding] : [];
        return [.. ofCluster, .. _cluster.Judges.JudgeClaims(_manifest.Demands.Claims), .. scenario, _crash() ?? AppJudges.KeptRunning];
    }
}
