using Microsoft.Extensions.Hosting;

namespace ActorLab.Controller;

/// <summary>Signals are the launcher's business: the web host must not answer them too.</summary>
public sealed class NoLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
