using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>What can keep a simulation from reaching a verdict.</summary>
public static class SimulationTrouble
{
    /// <summary>Does the work, and returns the sentence that says why it did not finish; null if it did.</summary>
    public static async Task<string?> Of(Func<Task> work, CancellationToken stopped)
    {
        try
        {
            await work().ConfigureAwait(false);
            stopped.ThrowIfCancellationRequested();
            return null;
        }
        catch (OperationCanceledException) when (stopped.IsCancellationRequested)
        {
            return "The simulation was interrupted.";
        }
        catch (Exception e) when (e is CannotSimulate or CommandFailed or IOException)
        {
            return e.Message;
        }
    }
}
