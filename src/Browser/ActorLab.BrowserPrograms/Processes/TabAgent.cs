using ActorLab.Agent;
using Akka.Actor;
using Microsoft.Extensions.Hosting;

namespace ActorLab.BrowserPrograms;

/// <summary>The agent of a process in the tab. It runs the description's operations and claims. The page applies the faults.</summary>
internal sealed class TabAgent(RunningNode node, NodeStart start, LoadedProgram program)
    : NodeAgent(ConfigOf(node.Name, start, program), new LabStores(NodeFolder.Of(node.Name), node.Name))
{
    /// <summary>Until its actor system exists, it may still get one with a cluster. A web server may make that for a request.</summary>
    public override bool HasCluster => System?.Settings.HasCluster ?? Server is null;

    public OperationRunner Operations => field ??= new OperationRunner(this);

    /// <summary>Takes the actor system on which operations run.</summary>
    public void Adopt(ExtendedActorSystem system)
    {
        System = system;
        Cluster = node.Membership!;
    }

    public override IEnumerable<SetTimer> HostTimers() =>
        from set in EventLoop.Current.AlarmsOf(node.Process)
        where set.Alarm.Purpose is not null
        select new SetTimer(set.Alarm.Purpose!, set.DueIn, set.Alarm.Repeats);

    /// <summary>Null until the program's web server has started.</summary>
    public TabServer? Server { get; set; }

    /// <summary>Gives what a service has got so far, or null if the description has no such service.</summary>
    public Func<string, IReadOnlyList<ServiceRequest>?>? ServiceRequests { get; set; }

    public override void Configure(object services)
    {
        if (program.IsWeb)
        {
            TabServer.ReplaceKestrel(services, program.DeployedWith(start.Program));
        }
    }

    public override HttpClient NewHttpClient() => new(new HttpClientHandler { AllowAutoRedirect = false })
    {
        BaseAddress = Server?.Addresses[0] ?? throw new OperationRefusedException("This node has no web server."),
    };

    public override IReadOnlyList<ServiceRequest> ReceivedBy(string host) =>
        ServiceRequests?.Invoke(ServiceHandler.HostOf(host)) ?? base.ReceivedBy(host);

    public override ClusterApp LoadDescription() => program.CreateDescription();

    public override string NameOf(Address address) => node.Process.Network.NameOf(address);

    public override void OnHostBuilt(IServiceProvider services, Func<bool> isStarted)
    {
        base.OnHostBuilt(services, isStarted);
        node.Stop = ((IHostApplicationLifetime)services.GetService(typeof(IHostApplicationLifetime))!).StopApplication;
        if (program.IsWeb)
        {
            TabServer.Follow(services, this);
        }
    }

    private static AgentConfig ConfigOf(string name, NodeStart start, LoadedProgram program) => new()
    {
        Node = name,
        Incarnation = 1,
        Ports = NodeAddresses.Ports,
        Size = program.Nodes.Count,
        HasCluster = false, // a program without one is not refused here
        HasClaims = start.Manifest.HasClients && program.Manifest?.Demands.Claims.Length > 0,
        Folder = NodeFolder.Of(name),
        Faults = new AgentFaults(Version: 0, Mute: [], Deaf: [], Rules: [], Journal: null),
        ControlPort = 0,
        HttpPort = 0,
        TokenFile = "",
        ParentPid = 0,
    };
}
