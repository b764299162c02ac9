using System.Globalization;

namespace ActorLab.Programs;

/// <summary>Maelstrom's folders: <c>store/WORKLOAD/TIME</c>, and links to the last run.</summary>
public static class MaelstromStore
{
    /// <summary>
    /// Makes the folder of a run. The links point to it from now on, so that the logs of a run that never began are found too.
    /// </summary>
    /// <exception cref="IOException">The store cannot be written.</exception>
    public static string Begin(string store, string workload)
    {
        var time = DateTimeOffset.Now.ToString("yyyyMMdd'T'HHmmss.fffzzz", CultureInfo.InvariantCulture).Replace(":", "");
        var folder = Directory.CreateDirectory(Path.Combine(store, workload, time)).FullName;
        foreach (var link in (string[])["latest", "current", Path.Combine(workload, "latest")])
        {
            Link(Path.Combine(store, link), folder);
        }

        return folder;
    }

    private static void Link(string path, string folder)
    {
        try
        {
            if (new FileInfo(path).LinkTarget is not null)
            {
                (OperatingSystem.IsWindows() ? Directory.Delete : (Action<string>)File.Delete)(path);
            }

            Directory.CreateSymbolicLink(path, Path.GetRelativePath(Path.GetDirectoryName(path)!, folder));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Something of the user's has that name, or links are not allowed here. The run names its folder anyway.
        }
    }
}
