using ActorLab.Seeded;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static ActorLab.Agent.SettingOverrides;

namespace ActorLab.Agent;

/// <summary>The agent of a simulated process: network, web server and database are in memory.</summary>
internal sealed class SeededAgent : NodeAgent
{
    private const int Terminated = 143;

    public SeededAgent(Guest guest, AgentConfig config)
        : base(config, new SeededStores(config.Folder, config.Node))
    {
        var (routes, dice) = (new AgentRoutes(this), new Dice((ulong)Random.Shared.NextInt64()));
        var latency = TimeSpan.FromMilliseconds(2 << (int)World.Current.DiceFor(3).Below(4));
        Guest = guest;
        Journal.Latency = () => TimeSpan.FromMilliseconds(1) + dice.UpTo(latency);
        guest.Serve = (method, path, body) => routes.Answer(method, path, _ => $"{Config.Incarnation}", body);
        guest.Terminate = Terminate;
    }

    public Guest Guest { get; }

    public override void Configure(object services) => SeededHost.Configure((IServiceCollection)services, Config.Description);

    public override void HasHost(IServiceProvider services, Func<bool> isStarted)
    {
        base.HasHost(services, isStarted);
        SeededHost.ReleaseAfterRun(services);
    }

    public override HttpClient NewHttpClient() => new(SeededHost.HandlerOf(Services)) { BaseAddress = new Uri("http://127.0.0.1/") };

    public override void Override(SettingOverrides hocon)
    {
        foreach (var (path, _) in SeededDefaults.DispatchersIn(hocon))
        {
            hocon.Set($"{path}.type", SeededDefaults.Dispatcher);
        }

        hocon.Set($"{ClusterOverrides.Tcp}.transport-class", $"{typeof(SeededTransport)}, ActorLab.Agent");
        hocon.Set($"{ClusterOverrides.Tcp}.applied-adapters", Array.Empty<string>());
        hocon.Set("akka.coordinated-shutdown.run-by-clr-shutdown-hook", false);
        Say("transport, dispatchers and scheduler", "the simulation's");
    }

    public override Akka.Configuration.Config Finish(Akka.Configuration.Config settings) => new FlatConfig(settings);

    protected override void Repeat(TimeSpan every, Func<bool> work)
    {
        Action again = null!;
        again = () =>
        {
            if (work())
            {
                World.Current.After(every, Guest.Process, again);
            }
        };
        again();
    }

    /// <summary>A host stops its services. Without one, Akka runs its coordinated shutdown as the process exits.</summary>
    private void Terminate()
    {
        if (Services?.GetService(typeof(IHostApplicationLifetime)) is IHostApplicationLifetime lifetime)
        {
            lifetime.StopApplication();
            return;
        }

        (System is null ? Task.CompletedTask : CoordinatedShutdown.Get(System).Run(CoordinatedShutdown.ClrExitReason.Instance))
            .ContinueWith(_ => Guest.Process.Exit(Terminated), TaskScheduler.Default);
    }
}
