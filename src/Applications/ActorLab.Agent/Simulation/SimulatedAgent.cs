using System.Web;
using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Cluster;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Agent;

/// <summary>The agent of a simulated process. The lab calls it directly.</summary>
internal sealed class SimulatedAgent : NodeAgent
{
    public SimulatedAgent(AgentChannel channel, AgentConfig config)
        : base(config, LabStores.InOwnPostgres(config, isSimulated: true) ?? new InMemoryStores(config.Folder, config.Node))
    {
        var routes = new AgentRoutes(this);
        var dice = new Dice((ulong)Random.Shared.NextInt64());
        var latency = TimeSpan.FromMilliseconds(2 << (int)World.Current.DiceFor(DiceStream.JournalLatency).Below(4));
        Channel = channel;
        Journal.Latency = Stores.OwnServer is not null ? null : () => TimeSpan.FromMilliseconds(1) + dice.UpTo(latency);
        Links.Sending = channel.OnPacketSent is null ? null : ReportPacket;
        Links.Received = channel.OnPacketReceived;
        channel.Serve = (method, path, body) => path.Split('?') is [var route, var query]
            ? routes.Answer(method, route, name => HttpUtility.ParseQueryString(query)[name], "")
            : routes.Answer(method, path, _ => $"{Config.Incarnation}", body);
        if (channel.FaultOfWrite is { } faultOf)
        {
            Journal.FaultOfWrite = ids => faultOf(ids) is { } json ? AgentJson.Read<JournalFault>(json) : null;
        }

        if (World.Current.Acts is { } acts)
        {
            channel.Process.ProbeListener = new ProcessTracer(this, acts);
        }
    }

    public AgentChannel Channel { get; }

    public override HistorySource History => Channel.IsInspected ? HistorySource.Relayed : HistorySource.None;

    /// <summary>The agent subscribes only to the events of members. It sees the others on their way to Akka's own listener.</summary>
    public static void RelayClusterEvent(ActorCell receiver, object message)
    {
        if (message is ClusterEvent.IClusterDomainEvent and not ClusterEvent.IMemberEvent
            && receiver.Self.Path.Name == "clusterEventBusListener" && Find() is { } agent && agent.System == receiver.System)
        {
            agent.Relay(message);
        }
    }

    public override void Relay(object message)
    {
        if (Channel.IsInspected)
        {
            World.Current.Observe(() => View.Relay(message));
        }
    }

    public override IEnumerable<SetTimer> HostTimers() =>
        from set in World.Current.AlarmsOf(Channel.Process)
        where set.Alarm.Purpose is not null
        select new SetTimer(set.Alarm.Purpose!, set.DueIn, set.Alarm.Repeats);

    public override void Configure(object services)
    {
        base.Configure(services);
        GenericHostOverrides.Configure((IServiceCollection)services, Config.Description);
    }

    public override void OnHostBuilt(IServiceProvider services, Func<bool> isStarted)
    {
        base.OnHostBuilt(services, isStarted);
        GenericHostOverrides.ReleaseAfterRun(services);
    }

    public override IReadOnlyList<ServiceRequest> ReceivedBy(string host) =>
        Channel.Services.TryGetValue(ServiceHandler.HostOf(host), out var service)
            ? service.Received.ConvertAll(AgentJson.Read<ServiceRequest>)
            : base.ReceivedBy(host);

    public override Akka.Configuration.Config Finish(Akka.Configuration.Config settings) => new FlatConfig(settings);

    private void ReportPacket(string peer, ReadOnlyMemory<byte> bytes)
    {
        if (UserMessages.Within(InternalCurrentActorCellKeeper.Current?.CurrentMessage) is { } message)
        {
            Channel.OnPacketSent!(peer, bytes, message);
        }
    }
}
