using System.IO.Pipelines;
using ActorLab.Console;

namespace ActorLab.Lab;

/// <summary>The commands that are piped into <c>lab up</c>. They take the place of its prompt, so the lab ends with them.</summary>
internal static class PipedScript
{
    /// <returns>The script's exit code; null if nothing is piped in, or the lab is stopped first.</returns>
    public static async Task<int?> Run(PbmAddress address, string token, CancellationToken stopped)
    {
        if (!System.Console.IsInputRedirected)
        {
            return null;
        }

        // A service's input may stay open and silent, and reading it cannot be cancelled.
        var script = Task.Run(RunUnlessEmpty, CancellationToken.None);
        await ((Task)script).WaitAsync(stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return stopped.IsCancellationRequested ? null : await script.ConfigureAwait(false);

        async Task<int?> RunUnlessEmpty()
        {
            var input = PipeReader.Create(System.Console.OpenStandardInput());
            var first = await input.ReadAsync(stopped).ConfigureAwait(false);
            if (first.Buffer.IsEmpty)
            {
                return null;
            }

            input.AdvanceTo(first.Buffer.Start);
            using var lines = PbmIo.TextOf(input.AsStream());
            using var client = new PbmClient(address, () => token);
            var session = new PbmSession(client, PbmIo.OfProcess());
            return await PbmScript.Run(session, new PbmOptions { Address = address }, lines, stopped).ConfigureAwait(false);
        }
    }
}
