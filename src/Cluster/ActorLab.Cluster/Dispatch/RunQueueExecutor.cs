using Akka.Configuration;
using Akka.Dispatch;

namespace ActorLab.Cluster;

/// <summary>What a dispatcher's <c>executor</c> setting names to run its actors through <see cref="RunQueue"/>.</summary>
internal sealed class RunQueueExecutor(Config config, IDispatcherPrerequisites prerequisites) : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Service(id);

    private sealed class Service(string id) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => RunQueue.Schedule(run);

        public override void Shutdown()
        {
            // The threads belong to .NET's pool.
        }
    }
}
