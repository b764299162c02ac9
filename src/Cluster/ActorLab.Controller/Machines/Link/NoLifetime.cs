using Microsoft.Extensions.Hosting;

namespace ActorLab.Lab;

/// <summary>Signals are the launcher's business: the web host must not answer them too.</summary>
internal sealed class NoLifetime : IHostLifetime
{
    public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
