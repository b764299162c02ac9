using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.SysMsg;

namespace ActorLab.Agent;

/// <summary>
/// Akka's own dispatcher on the executor that its settings name, with a note of each message for the story. A mailbox gives its thread
/// back after every message, because only there can the seed let another actor in.
/// </summary>
internal sealed class WatchedDispatchers : MessageDispatcherConfigurator
{
    private readonly Watched _dispatcher;

    public WatchedDispatchers(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites)
    {
        _dispatcher = new Watched(this, ConfigureExecutor());
        World.Current.Process.IsInUsersCode =
            () => InternalCurrentActorCellKeeper.Current is { Props.Type: { } actor } && !Exceptions.IsOfAkka(actor);

        // A local actor system has none of the lab's providers, so it is guarded here. Akka creates the default dispatcher before any
        // other, and before any actor.
        if (_dispatcher.Id == Dispatchers.DefaultDispatcherId && !prerequisites.Settings.ProviderClass.Contains("ActorLab.Agent")
            && AssemblyFallback.Has("Akka.Persistence"))
        {
            StoreGuard.Require(prerequisites.Settings, LabStores.Find());
        }
    }

    public override MessageDispatcher Dispatcher() => _dispatcher;

    private sealed class Watched(MessageDispatcherConfigurator owner, ExecutorServiceFactory executor)
        : Dispatcher(owner, owner.Config.GetString("id"), throughput: 1, null, executor, owner.Config.GetTimeSpan("shutdown-timeout"))
    {
        private readonly World _world = World.Current;
        private readonly AgentChannel _channel = SimulationEntry.Channel;
        private readonly RestartLoops _loops = new(World.Current);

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

            MessageKinds.Note(cell, envelope.Message, _channel);
            base.Dispatch(cell, envelope);
            _world.MayPreempt(place: 0);
        }

        public override void SystemDispatch(ActorCell cell, SystemMessage message)
        {
            if (message is Failed failed)
            {
                _loops.Failed(failed.Child, failed.Cause);
            }

            base.SystemDispatch(cell, message);
        }
    }
}
