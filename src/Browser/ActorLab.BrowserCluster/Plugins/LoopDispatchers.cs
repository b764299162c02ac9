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

    internal sealed class LoopDispatcher : MessageDispatcher, ILimitedDispatcher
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
            Limit = config.HasPath("threads-in-tab") ? new ThreadLimit(config.GetInt("threads-in-tab"), process) : null;
        }

        public ThreadLimit? Limit { get; }

        protected override void ExecuteTask(IRunnable run)
        {
            if (_loop.IsShuffled)
            {
                Throughput = 1; // On real threads, other actors run between any two messages of a mailbox.
            }

            if (Limit is null)
            {
                _loop.Post(_process, run);
            }
            else
            {
                Limit.Post(run);
            }
        }

        protected override void Shutdown()
        {
            // It has no threads to end.
        }
    }
}
