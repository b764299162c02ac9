using ActorLab.Seeded;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>The agent of a simulated process: network, web server and database are in memory.</summary>
internal sealed class SimulatedAgent : NodeAgent
{
    private const int Terminated = 143;

    public SimulatedAgent(AgentChannel channel, AgentConfig config)
        : base(config, new InMemoryStores(config.Folder, config.Node))
    {
        var routes = new AgentRoutes(this);
        var dice = new Dice((ulong)Random.Shared.NextInt64());
        var latency = TimeSpan.FromMilliseconds(2 << (int)World.Current.DiceFor(3).Below(4));
        Channel = channel;
        Journal.Latency = () => TimeSpan.FromMilliseconds(1) + dice.UpTo(latency);
        channel.Serve = (method, path, body) => routes.Answer(method, path, _ => $"{Config.Incarnation}", body);
        channel.Terminate = Terminate;
    }

    public AgentChannel Channel { get; }

    public override void Configure(object services) => GenericHostOverrides.Configure((IServiceCollection)services, Config.Description);

    public override void OnHostBuilt(IServiceProvider services, Func<bool> isStarted)
    {
        base.OnHostBuilt(services, isStarted);
        GenericHostOverrides.ReleaseAfterRun(services);
    }

    public override HttpClient NewHttpClient() =>
        new(GenericHostOverrides.HandlerOf(Services)) { BaseAddress = new Uri("http://127.0.0.1/") };

    public override void Override(SettingOverrides hocon)
    {
        foreach (var (path, _) in AkkaDefaults.DispatchersIn(hocon))
        {
            hocon.Set($"{path}.type", AkkaDefaults.Dispatcher);
        }

        hocon.Set($"{ClusterOverrides.Tcp}.transport-class", $"{typeof(SimulatedTransport)}, ActorLab.Agent");
        hocon.Set($"{ClusterOverrides.Tcp}.applied-adapters", Array.Empty<string>());
        hocon.Set("akka.coordinated-shutdown.run-by-clr-shutdown-hook", false);
        Say("transport, dispatchers and scheduler", "the simulation's");
    }

    public override Akka.Configuration.Config Finish(Akka.Configuration.Config settings) => new FlatConfig(settings);

    protected override void Repeat(TimeSpan every, Func<bool> work)
    {
        if (work())
        {
            World.Current.After(every, Channel.Process, () => Repeat(every, work));
        }
    }

    /// <summary>A host stops its services. Without one, Akka runs its coordinated shutdown as the process exits.</summary>
    private void Terminate()
    {
        if (Services?.GetService(typeof(IHostApplicationLifetime)) is IHostApplicationLifetime lifetime)
        {
            lifetime.StopApplication();
            return;
        }

        var shutdown = System is null
            ? Task.CompletedTask
            : CoordinatedShutdown.Get(System).Run(CoordinatedShutdown.ClrExitReason.Instance);
        shutdown.ContinueWith(_ => Channel.Process.Exit(Terminated), TaskScheduler.Default);
    }
}
