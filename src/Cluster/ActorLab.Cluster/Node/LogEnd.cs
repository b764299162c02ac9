using Serilog.Core;

namespace ActorLab.Cluster;

/// <summary>
/// Closes a log at the end of a program. Its file writes what it still holds then, and throws on a full disk: that must not
/// take the place of the reason why the program ends.
/// </summary>
public sealed class LogEnd(Logger log) : IAsyncDisposable
{
    public async ValueTask DisposeAsync()
    {
        try
        {
            await log.DisposeAsync().ConfigureAwait(false);
        }
        catch (IOException)
        {
            // The last lines are lost.
        }
    }
}
