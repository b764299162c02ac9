namespace ActorLab.Applications;

/// <summary>
/// Lets a user's labs build one at a time. Two builds of one project write the same files, and fail. Which projects a build touches is
/// known only afterwards, so all builds take turns.
/// </summary>
internal static class BuildTurn
{
    private static readonly TimeSpan TryEvery = TimeSpan.FromMilliseconds(100);

    /// <summary>Waits for the turn. The operating system ends a turn when its lab dies.</summary>
    /// <param name="cache">The folder of the lock.</param>
    /// <param name="limit">A lab that has had its turn for this long must be suspended, and is not waited for.</param>
    /// <param name="progress">Told if it has to wait.</param>
    /// <param name="stopped">Ends the wait.</param>
    /// <returns>Dispose of it to end the turn. Null if there is no turn to have, as with a cache that cannot be written.</returns>
    public static async Task<IDisposable?> Take(string cache, TimeSpan limit, Action<string> progress, CancellationToken stopped)
    {
        var file = Path.Combine(cache, "turn.lock");
        for (var waited = TimeSpan.Zero; waited < limit; waited += TryEvery)
        {
            try
            {
                Directory.CreateDirectory(cache);
                return new FileStream(file, FileMode.OpenOrCreate, FileAccess.Read, FileShare.None);
            }
            catch (IOException) when (File.Exists(file))
            {
                if (waited == TimeSpan.Zero)
                {
                    progress("waiting for the build of another lab");
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                return null;
            }

            await Task.Delay(TryEvery, stopped).ConfigureAwait(false);
        }

        return null;
    }
}
