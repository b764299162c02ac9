using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Feeds an <see cref="AppWatch"/> from processes: with the description's operations, and the nodes' views. Thread-safe.</summary>
public sealed class LiveApp : IOperationHost
{
    /// <summary>Requests a second.</summary>
    public const int UsualRate = 10;

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly AppNodes _app;
    private readonly Supervisor _supervisor;
    private readonly NodeSurvey _survey;
    private readonly FaultPlans _faults;
    private readonly AppWatch _watch;
    private readonly RunClients _clients;

    /// <summary>Numbers the calls that are typed.</summary>
    private readonly AppWorkload _ofConsole;

    /// <summary>For each node, the number of its start in which it last said that it is up; 0 if it last said something else.</summary>
    private readonly Dictionary<string, int> _upInStart = [];

    /// <summary>It begins anywhere, so that a lab on old data is unlikely to add an element again.</summary>
    private long _number = Random.Shared.Next(100_000_000);

    public LiveApp(AppNodes app, Supervisor supervisor, NodeSurvey survey, NodeClient client, FaultPlans faults)
    {
        _app = app;
        _supervisor = supervisor;
        _survey = survey;
        _faults = faults;

        // A user's application may have other clients, other stores, and replicas that lag.
        _watch = app.Application.IsBuiltIn
            ? new(app.Reports.Judges, startsEmpty: !app.MayHaveOldData)
            : new(app.Reports.Judges, startsEmpty: !app.MayHaveOldData, RecoveryTime.Min, hasOtherClients: true);
        _clients = new((node, request, stopped) => client.Operate(node.Name, request, stopped), new AppWorkload(app.Application), 0)
        {
            KeepsHistory = false,
        };
        _ofConsole = new AppWorkload(app.Application);
        Plan = new(app.Application.Name, new Dictionary<string, int>());
    }

    /// <summary>Names its load.</summary>
    public ScenarioPlan Plan { get; }

    public bool CanLoad => new AppWorkload(_app.Application) is { Count: > 0, Clients.IsEmpty: false };

    public T Read<T>(Func<RequestLog, T> read)
    {
        lock (_gate)
        {
            return read(_watch.Requests);
        }
    }

    public IReadOnlyList<RunFinding> Verdicts()
    {
        lock (_gate)
        {
            var verdicts = WatchedOrders.Verdicts(_watch, _app.Application.Workloads, TraceRing.Now, "lab test and lab simulate check it");
            return [.. verdicts.Select(one => one.Verdict == VerdictKind.Violated ? RefusalDoubts.Apply(one, _app.Refusals()) : one)];
        }
    }

    /// <summary>Sends one operation of the steady load.</summary>
    public async Task<bool> Operate()
    {
        var (call, pending) = Begin();
        await Send(call, pending, CancellationToken.None).ConfigureAwait(false);
        return true;
    }

    public string Asked(string? node)
    {
        var clients = new AppWorkload(_app.Application).Clients;
        lock (_gate)
        {
            var asked = _survey.Asked(node ?? clients.Where(Serves).Select(client => client.Node.Name).FirstOrDefault());
            return clients.Any(client => client.Node.Name == asked) ? asked : throw new Console.CommandFailed($"{asked} has no clients.");
        }
    }

    public Task<HistoryOperation> Send(Func<AppWorkload, Call> make, TimeSpan limit, CancellationToken cancellationToken)
    {
        Call call;
        PendingRequest pending;
        lock (_gate)
        {
            call = make(_ofConsole);
            pending = Begin(call);
        }

        return Send(call, pending, cancellationToken);
    }

    /// <inheritdoc cref="AppWatch.ForgetWrites"/>
    public void ForgetWrites()
    {
        lock (_gate)
        {
            _watch.ForgetWrites();
        }
    }

    private async Task<HistoryOperation> Send(Call call, PendingRequest pending, CancellationToken stopped)
    {
        var ended = await _clients.Send(call, stopped).ConfigureAwait(false);
        var answer = ended.Outcome != Outcome.Ok ? ended.Reason : ended.Reply switch
        {
            null => "done",
            JsonNode json => json.ToJsonString(),
            var other => RecordWords.Of(other),
        };
        var reply = ended.Outcome == Outcome.Ok ? WatchedOrders.ReplyTo(pending.Request, ended.Reply as JsonNode) : null;
        lock (_gate)
        {
            _watch.End(pending, TraceRing.Now, ended.Outcome, Secrets.Shorten(answer, 200), reply);
        }

        return ended;
    }

    /// <summary>Runs until it is stopped, also without a page: a split is judged by how long it lasts.</summary>
    public async Task KeepLooking(CancellationToken stopped)
    {
        using var timer = new PeriodicTimer(LookEvery);
        while (await timer.WaitForNextTickAsync(stopped).ConfigureAwait(false))
        {
            await Look(stopped).ConfigureAwait(false);
        }
    }

    public async Task Look(CancellationToken stopped)
    {
        var statuses = await _survey.Statuses(stopped).ConfigureAwait(false);
        var views = new List<SeenCluster>();
        lock (_gate)
        {
            foreach (var (node, status) in statuses.Where(status => IsAlive(status.Node)))
            {
                var members = status?.Members.Select(member => new SeenMember(member.Node, member.Status, member.Reachable));
                views.Add(new SeenCluster(node.Name, members?.ToList()));
                if (status is not null)
                {
                    var isUp = status.ClusterStatus is "Up" or "WeaklyUp" && status.Roles.All(role => role.Running);
                    _upInStart[node.Name] = isUp ? node.Starts : 0;
                }
            }

            _watch.Look(TraceRing.Now, views, HasFaults(), isAnyDown: !statuses.All(status => IsAlive(status.Node)));
        }
    }

    private static bool IsAlive(NodeInfo node) => node.Life is NodeLife.Running or NodeLife.Paused;

    private bool HasFaults() => _faults.Flapping is not null
        || _faults.Current is not { Links.IsEmpty: true, Messages.IsEmpty: true, OfJournals.IsEmpty: true }
        || _faults.Current.Cuts.Any(cut => IsAlive(_supervisor[cut.From.Name]) && IsAlive(_supervisor[cut.To.Name]))
        || _supervisor.Nodes.Any(node => node.Life == NodeLife.Paused || node.IsStarved);

    private bool Serves(Address client) =>
        _supervisor[client.Node.Name] is { Life: NodeLife.Running } node && _upInStart.GetValueOrDefault(node.Name) == node.Starts;

    private (Call Call, PendingRequest Pending) Begin()
    {
        // A new one each time, because a workload remembers its operations, and nodes may have been added.
        var workload = new AppWorkload(_app.Application) { IsInDoubt = _watch.IsInDoubt };
        lock (_gate)
        {
            // Like a load balancer, it leaves out the nodes that are not ready. If none is, the requests are lost.
            var clients = workload.Clients.Where(Serves).DefaultIfEmpty(workload.Clients[0]).ToList();
            var client = clients[(int)(++_number % clients.Count)];
            var call = workload.Next(client, _number, Random.Shared.Next(), users: 1);
            return (call, Begin(call));
        }
    }

    private PendingRequest Begin(Call call) => _watch.Begin(
        WatchedOrders.RequestOf((OperationOrder)call.Request.Body!, call.Client.Node.Name, _app.Application.Workloads), TraceRing.Now);
}
