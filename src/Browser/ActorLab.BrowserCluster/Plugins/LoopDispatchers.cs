using Akka.Configuration;
using Akka.Dispatch;

namespace ActorLab.BrowserCluster;

/// <summary>Runs mailboxes as steps of the event loop.</summary>
internal sealed class LoopDispatchers : MessageDispatcherConfigurator
{
    private readonly LoopDispatcher _dispatcher;

    public LoopDispatchers(Config config, IDispatcherPrerequisites prerequisites)
        : base(config, prerequisites) =>
        _dispatcher = new LoopDispatcher(this, config, (prerequisites.Scheduler as LoopScheduler)?.Process ?? EventLoop.Current.Process);

    public override MessageDispatcher Dispatcher() => _dispatcher;

    internal sealed class LoopDispatcher : MessageDispatcher
    {
        private readonly EventLoop _loop = EventLoop.Current;
        private readonly LoopProcess _process;

        public LoopDispatcher(MessageDispatcherConfigurator configurator, Config config, LoopProcess process)
            : base(configurator)
        {
            _process = process;
            Id = config.GetString("id");
            Throughput = config.GetInt("throughput");
            ShutdownTimeout = config.GetTimeSpan("shutdown-timeout");
        }

        protected override void ExecuteTask(IRunnable run)
        {
            if (_loop.IsShuffled)
            {
                Throughput = 1; // On real threads, other actors run between any two messages of a mailbox.
            }

            _loop.Post(_process, run);
        }

        protected override void Shutdown()
        {
            // It has no threads to end.
        }
    }
}
