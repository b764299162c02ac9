using System.Web;
using ActorLab.Seeded;
using Akka.Actor.Internal;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Agent;

/// <summary>The agent of a simulated process. The lab calls it directly.</summary>
internal sealed class SimulatedAgent : NodeAgent
{
    public SimulatedAgent(AgentChannel channel, AgentConfig config)
        : base(config, LabStores.InOwnPostgres(config) ?? new InMemoryStores(config.Folder, config.Node))
    {
        var routes = new AgentRoutes(this);
        var dice = new Dice((ulong)Random.Shared.NextInt64());
        var latency = TimeSpan.FromMilliseconds(2 << (int)World.Current.DiceFor(DiceStream.JournalLatency).Below(4));
        Channel = channel;
        Journal.Latency = Stores.OwnServer is not null ? null : () => TimeSpan.FromMilliseconds(1) + dice.UpTo(latency);
        Links.Sending = channel.OnPacketSent is null ? null : ReportPacket;
        Links.Received = channel.OnPacketReceived;
        channel.Serve = (method, path, body) => path.Split('?') is [var route, var query]
            ? Look(routes, route, name => HttpUtility.ParseQueryString(query)[name])
            : routes.Answer(method, path, _ => $"{Config.Incarnation}", body);
        if (World.Current.Acts is { } acts)
        {
            var tracer = new ActTracer(this, acts);
            channel.Process.ProbeListener = tracer;
            Journal.Storing = tracer.Stores;
        }
    }

    public AgentChannel Channel { get; }

    /// <summary>Recording takes locks and a temporary actor name, which could change the run of a seed.</summary>
    protected override bool KeepsHistory => false;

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

    /// <summary>An actor's fields can be read only here, where nothing runs meanwhile.</summary>
    private Task<(int, string)> Look(AgentRoutes routes, string route, Func<string, string?> query) =>
        route != "akka/fields" || System is null
            ? routes.Answer("GET", route, query, "")
            : Task.FromResult((200, AgentJson.Write(ActorFields.Of(System, query("actor") ?? ""))));

    private void ReportPacket(string peer, ReadOnlyMemory<byte> bytes)
    {
        if (UserMessages.Within(InternalCurrentActorCellKeeper.Current?.CurrentMessage) is { } message)
        {
            Channel.OnPacketSent!(peer, bytes, message);
        }
    }
}
