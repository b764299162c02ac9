using System.Diagnostics;

namespace ActorLab.Applications;

/// <summary>Notices when a file of an application is saved. It polls, because the system's watchers have limits.</summary>
/// <param name="request">The application.</param>
/// <param name="reports">The folder to which the lab itself writes.</param>
internal sealed class SourceWatch(AppRequest request, string reports)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);

    private static readonly string[] Extensions =
    [
        ".cs", ".fs", ".vb", ".razor", ".cshtml", ".proto", ".resx", ".csproj", ".fsproj", ".vbproj", ".props", ".targets", ".json",
        ".hocon", ".conf", ".config", ".sql", ".dll",
    ];

    /// <summary>Returns when a file is new, gone or changed, and then nothing has changed for a moment.</summary>
    /// <param name="builtAt">When the last build began. A file that was saved during it counts too.</param>
    /// <param name="stopped">Ends the wait.</param>
    public async Task AwaitChange(DateTime builtAt, CancellationToken stopped)
    {
        var built = Look();
        var seen = built;
        var hasChanged = built.Exists(file => file.Time >= builtAt && file.Time <= DateTime.UtcNow);
        while (true)
        {
            // A large repository takes at most a tenth of a processor.
            var watch = Stopwatch.StartNew();
            var now = Look();
            await Task.Delay((watch.Elapsed * 10) + LookEvery, stopped).ConfigureAwait(false);
            if (hasChanged && now.SequenceEqual(seen))
            {
                return;
            }

            hasChanged |= !now.SequenceEqual(built);
            seen = now;
        }
    }

    private List<(string Path, DateTime Time)> Look()
    {
        try
        {
            return
            [
                .. from app in request.Apps
                   from file in AppBuild.InputsOf(Application.Split(app).Path)
                   where Extensions.Contains(file.Extension) && !Seeded.VirtualDisk.IsWithin(file.FullName, reports)
                   orderby file.FullName
                   select (file.FullName, file.LastWriteTimeUtc),
            ];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or Console.BadInput)
        {
            return []; // the next build says what is missing
        }
    }
}
