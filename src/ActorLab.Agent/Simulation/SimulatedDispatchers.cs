using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Dispatch;
using Akka.Dispatch.SysMsg;

namespace ActorLab.Agent;

/// <summary>Makes each message of each mailbox a step of the run.</summary>
internal sealed class SimulatedDispatchers : MessageDispatcherConfigurator
{
    private readonly OneAtATime _dispatcher;

    public SimulatedDispatchers(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites)
    {
        _dispatcher = new OneAtATime(this, config.GetString("id"));

        // A local actor system has none of the lab's providers, so it is configured here. Akka creates the default dispatcher before
        // any other, and before any actor.
        if (_dispatcher.Id == Dispatchers.DefaultDispatcherId && !prerequisites.Settings.ProviderClass.Contains("ActorLab.Agent"))
        {
            var own = new SettingOverrides(AkkaSettings.UserConfigOf(prerequisites.Settings));
            foreach (var (_, section) in AkkaDefaults.DispatchersIn(own))
            {
                section.GetKey("type").NewValue(new HoconLiteral { Value = AkkaDefaults.Dispatcher });
            }

            if (AssemblyFallback.Has("Akka.Persistence"))
            {
                StoreGuard.Require(prerequisites.Settings, LabStores.Find());
            }
        }
    }

    public override MessageDispatcher Dispatcher() => _dispatcher;

    private sealed class OneAtATime : MessageDispatcher
    {
        private readonly World _world = World.Current;
        private readonly AgentChannel _channel = SimulationEntry.Channel;
        private readonly RestartLoops _loops = new(World.Current);

        public OneAtATime(MessageDispatcherConfigurator owner, string id)
            : base(owner) => (Id, Throughput, ShutdownTimeout) = (id, 1, TimeSpan.FromSeconds(1));

        public override void Dispatch(ActorCell cell, Envelope envelope)
        {
            var path = cell.Self.Path;
            _world.Log.Sends(envelope.Message.GetType(), path, path.Uid);
            if (_channel.OnLocalMessage is { } report && UserMessages.Within(envelope.Message) is { } message
                && path.Elements is ["user", _, ..])
            {
                // The guardian only passes on what was sent to an actor before it had started.
                var from = InternalCurrentActorCellKeeper.Current?.Self.Path.Elements is ["user", .., var name] ? name : null;
                report(from, path.Name, message);
            }

            base.Dispatch(cell, envelope);
        }

        public override void SystemDispatch(ActorCell cell, SystemMessage message)
        {
            if (message is Failed failed)
            {
                _loops.Failed(failed.Child, failed.Cause);
            }

            base.SystemDispatch(cell, message);
        }

        protected override void ExecuteTask(IRunnable run) =>
            _world.Post(_channel.Process, run is IThreadPoolWorkItem ? run : (Action)run.Run);

        protected override void Shutdown()
        {
        }
    }
}
