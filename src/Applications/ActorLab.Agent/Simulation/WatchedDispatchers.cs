using ActorLab.Seeded;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.SysMsg;

namespace ActorLab.Agent;

/// <summary>
/// Akka's own dispatcher on the executor that its settings name, with a note of each message for the story. On a node, a mailbox gives
/// its thread back after every message, because only there can the seed let another actor in. Tests keep their throughput, which some of
/// them depend on: their threads may switch at every message that they send.
/// </summary>
internal sealed class WatchedDispatchers : MessageDispatcherConfigurator
{
    private readonly Watched _dispatcher;

    public WatchedDispatchers(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites)
    {
        var deadline = Config.GetTimeSpan("throughput-deadline-time").Ticks;
        _dispatcher = SimulationEntry.Channel.Test is not null
            ? new Watched(this, Config.GetInt("throughput"), deadline > 0 ? deadline : null, ConfigureExecutor())
            : new Watched(this, throughput: 1, deadline: null, ConfigureExecutor());
        World.Current.Process.IsInUsersCode =
            () => InternalCurrentActorCellKeeper.Current is { Props.Type: { } actor } && !Exceptions.IsOfAkka(actor);
        World.Current.Limits?.SetsOwnTimer = method => method.DeclaringType == typeof(HashedWheelTimerScheduler)
            && method.Name.StartsWith("InternalSchedule", StringComparison.Ordinal);

        if (SimulationEntry.Channel.Test is null && NodeAgent.Find() is { HasCluster: false } agent)
        {
            agent.LocalSystem = prerequisites.Settings.System;
        }

        // A local actor system has none of the lab's providers, so it is guarded here. Akka creates the default dispatcher before any
        // other, and before any actor.
        if (_dispatcher.Id == Dispatchers.DefaultDispatcherId && !prerequisites.Settings.ProviderClass.Contains("ActorLab.Agent")
            && AssemblyFallback.Has("Akka.Persistence"))
        {
            StoreGuard.Require(prerequisites.Settings, LabStores.Find());
        }
    }

    public override MessageDispatcher Dispatcher() => _dispatcher;

    private sealed class Watched(MessageDispatcherConfigurator owner, int throughput, long? deadline, ExecutorServiceFactory executor)
        : Dispatcher(owner, owner.Config.GetString("id"), throughput, deadline, executor, owner.Config.GetTimeSpan("shutdown-timeout"))
    {
        private readonly World _world = World.Current;
        private readonly AgentChannel _channel = SimulationEntry.Channel;
        private readonly RestartLoops _loops = new(World.Current);

        public override void Dispatch(ActorCell cell, Envelope envelope)
        {
            var path = cell.Self.Path;
            _world.Log.Sends(envelope.Message.GetType(), path, path.Uid);
            if (_channel.IsInspected)
            {
                SimulatedAgent.RelayClusterEvent(cell, envelope.Message);
            }

            if (_world.Trail is { } trail)
            {
                TrailNotes.Send(trail, cell, envelope);
            }

            MessageKinds.Note(cell, envelope.Message, _channel);
            base.Dispatch(cell, envelope);
            _world.MayPreempt(World.AfterSend);
        }

        public override void SystemDispatch(ActorCell cell, SystemMessage message)
        {
            if (message is Failed failed)
            {
                _loops.Failed(failed.Child, failed.Cause);
            }

            if (_world.Trail is not { } trail)
            {
                base.SystemDispatch(cell, message);
                return;
            }

            // A test races with the actors that it stops and watches, as it does with those that it tells.
            TrailNotes.Introduce(trail, cell);
            base.SystemDispatch(cell, message);
            _world.MayPreempt(World.AfterSend);
        }

        public override void Attach(ActorCell cell)
        {
            if (_world.Trail is not { } trail)
            {
                base.Attach(cell);
                return;
            }

            TrailNotes.Introduce(trail, cell);
            base.Attach(cell);
            _world.MayPreempt(World.AfterSend);
        }
    }
}
