using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

// Applies and records faults. Nothing waits: the stage shows what follows.
public sealed partial class LiveCluster
{
    public static readonly TimeSpan StopsWithin = TimeSpan.FromSeconds(30);

    /// <summary>The last fault or repair of each service of the description, by its host.</summary>
    private readonly OrderedDictionary<string, FaultAction.Service> _services = [];

    public FaultPlan InForce { get; private set; } = FaultPlan.None;

    public FaultRecord Record { get; } = new();

    public IMessageFaults MessageFaults => Messages.Faults;

    public int LastRule { get; private set; }

    /// <summary>Whether the reader or a scenario has injected any fault.</summary>
    public bool HasInjected { get; private set; }

    /// <inheritdoc cref="ClusterMoment.Struck"/>
    public string? Struck { get; set; }

    public FaultAction.Service HealthOf(string service) => _services.GetValueOrDefault(service) ?? new(service);

    public Task<Injected> Inject(FaultRequest request, CancellationToken cancellationToken)
    {
        HasInjected = true;
        return Task.FromResult(new Injected(Array.ConvertAll(request.Actions, Apply).FirstOrDefault()));
    }

    /// <summary>Heals links, journals and services, and resumes the nodes. Those that are down stay down.</summary>
    public void EndAllFaults()
    {
        List<FaultAction> repairs = [new FaultAction.Heal(), new FaultAction.SetLinks([])];
        repairs.AddRange(InForce.OfJournals.OfType<FaultAction.Journal>().Select(fault => fault with { Delay = default, Fails = false }));
        repairs.AddRange(InForce.OfJournals.OfType<FaultAction.CrashAtWrite>().Select(fault => new FaultAction.Disarm(fault.Node)));
        repairs.AddRange(_services.Keys.Select(host => new FaultAction.Service(host)));
        repairs.AddRange(Ids.Select(node => new FaultAction.Resume(node)));
        repairs.ForEach(repair => Apply(repair));
        Messages.Faults.EndAll();
    }

    public LinkRule Admit(LinkRule rule)
    {
        AgentPlan.Require(rule);
        return rule with { Id = $"l{++LastRule}" };
    }

    /// <returns>The <see cref="Injected.Remark"/>.</returns>
    private string? Apply(FaultAction action)
    {
        if (InForce.After(action) is { } changed)
        {
            InForce = changed;
            Distribute();
            Note(action);
            return null;
        }

        if (action is FaultAction.Service service)
        {
            _services[service.Host] = service;
            Note(action);
            return null;
        }

        var id = (action as IOfNode)?.Node ?? throw IFaultHost.Lacks("The page", action);
        var node = this[id.Name];
        switch (action)
        {
            case FaultAction.Restart when !node.Process.IsDead:
                return $" is {node.Life.ToWord()} already";
            case FaultAction.Restart or FaultAction.Reboot when node.Host is { } host:
                return $" is an actor system in the process of {host.Name}, and starts only with that";
            case FaultAction.Restart or FaultAction.Reboot:
                End(node, isOrderly: false);
                Start(node.Name);
                Note(new FaultAction.Restart(id));
                return " is starting";
            case var _ when node.Process.IsDead:
                return " is down";
            case FaultAction.Crash:
                End(node, isOrderly: false);
                return null;
            case FaultAction.Stop:
                Apply(new FaultAction.Resume(id));
                ShutDown(node);
                return " is shutting down";
            case FaultAction.Pause:
                node.Pause();
                Note(new FaultAction.Starve(id, Share: 1), action);
                return null;
            case FaultAction.Resume when !node.IsDisturbed:
                return " is not paused";
            case FaultAction.Resume:
                node.Resume();
                Note(new FaultAction.Starve(id, Share: 1), action);
                return null;
            case FaultAction.Starve starve:
                node.Starve(starve.Share);
                Note(new FaultAction.Resume(id), action);
                return null;
            default:
                throw IFaultHost.Lacks("The page", action);
        }
    }

    private void Note(params FaultAction[] actions) => Array.ForEach(actions, action => Record.Add(Reported.Now, action));

    private void ShutDown(RunningNode node)
    {
        Loop.After(node is { System: null, Stop: null } ? TimeSpan.Zero : StopsWithin, Loop.Driver, () => End(node, isOrderly: true));
        if (node.Stop is { } stop)
        {
            Loop.As(node.Process, stop);
        }
        else if (node.System is { } system)
        {
            Loop.As(node.Process, () => CoordinatedShutdown.Get(system).Run(CoordinatedShutdown.ClrExitReason.Instance));
        }
    }

    /// <summary>Every process ends here, also one that has left, was downed, or was killed by its journal.</summary>
    public void End(RunningNode node, bool isOrderly)
    {
        if (node.Process.IsDead)
        {
            return;
        }

        var id = new NodeId(node.Name);
        TakeSnapshot(node);
        node.Process.IsDead = true;
        Messages.Recorder.NodeEnds(node.Name);
        InForce = InForce.WithoutCrashAtWrite(id);
        node.Process.Transport?.Close();
        Judges.Ended(node.Name, Reported.Now);
        Note(isOrderly ? new FaultAction.Stop(id) : new FaultAction.Crash(id));
        foreach (var guest in Nodes.Where(other => other.Host == node))
        {
            End(guest, isOrderly);
        }
    }

    private bool HasEnded(NodeId end) => end != LeaseLinks.Store && this[end.Name].Process.IsDead;

    private void Distribute()
    {
        Stores.Leases.Cuts = InForce.Cuts;
        foreach (var node in Nodes)
        {
            var own = AgentPlan.For(node.Name, _nodes.Keys, InForce);
            node.Process.Journal.Fault = own.Journal;
            foreach (var link in node.Process.Links.All)
            {
                link.Obey(own);
            }
        }
    }
}
