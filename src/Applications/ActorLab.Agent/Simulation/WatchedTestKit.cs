using ActorLab.Seeded;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.TestKit;

namespace ActorLab.Agent;

/// <summary>The dispatcher of TestKit's probes, with a note of each message for the run's <see cref="Trail"/>.</summary>
internal sealed class WatchedTestKit(Config config, IDispatcherPrerequisites prerequisites)
    : CallingThreadDispatcherConfigurator(config, prerequisites)
{
    public override MessageDispatcher Dispatcher() => new Watched(this);

    private sealed class Watched(MessageDispatcherConfigurator owner) : CallingThreadDispatcher(owner)
    {
        private readonly World _world = World.Current;

        public override void Dispatch(ActorCell cell, Envelope envelope)
        {
            _world.MayPreempt(World.BeforeAnswer);
            if (_world.Trail is { } trail)
            {
                TrailNotes.Send(trail, cell, envelope);
            }

            base.Dispatch(cell, envelope);
            _world.MayPreempt(World.AfterSend);
        }
    }
}
