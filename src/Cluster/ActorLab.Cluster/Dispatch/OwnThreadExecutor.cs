using Akka.Configuration;
using Akka.Dispatch;

namespace ActorLab.Cluster;

/// <summary>
/// One thread for actors that block. It sleeps as soon as it has no work. Akka's pinned dispatcher spins first, and on a busy machine
/// takes that time from the processes that it is waiting for.
/// </summary>
internal sealed class OwnThreadExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Service(id);

    private sealed class Service : ExecutorService
    {
        private readonly Queue<IRunnable> _waiting = new();
        private bool _isShutDown;

        public Service(string id)
            : base(id) => new Thread(Run) { IsBackground = true, Name = id }.UnsafeStart();

        public override void Execute(IRunnable run)
        {
            lock (_waiting)
            {
                // The dispatcher then tries again with a new executor.
                _waiting.Enqueue(_isShutDown ? throw new RejectedExecutionException($"{Id} has shut down.") : run);
                Monitor.Pulse(_waiting);
            }
        }

        public override void Shutdown()
        {
            lock (_waiting)
            {
                _isShutDown = true;
                Monitor.Pulse(_waiting);
            }
        }

        private void Run()
        {
            while (Next() is { } next)
            {
                next.Run();
            }
        }

        /// <summary>Null once it has shut down and nothing is left.</summary>
        private IRunnable? Next()
        {
            lock (_waiting)
            {
                while (_waiting.Count == 0 && !_isShutDown)
                {
                    Monitor.Wait(_waiting);
                }

                return _waiting.TryDequeue(out var next) ? next : null;
            }
        }
    }
}
