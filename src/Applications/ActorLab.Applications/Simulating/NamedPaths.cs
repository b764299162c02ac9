using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The real paths that <c>--allow</c> lets a method under <c>--test</c> write to. A folder is written in place. Making or replacing a file
/// would take the rights of its whole folder, so the workers share a stand-in, which the lab puts in its place at the end.
/// </summary>
internal sealed class NamedPaths
{
    private readonly Dictionary<SharedPath, DateTime> _standIns = [];

    /// <summary>Makes the stand-ins.</summary>
    public NamedPaths(AppRequest request, string scratch)
    {
        foreach (var named in Of(request, scratch).Where(one => one.Place != one.Path))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(named.Place)!);
            try
            {
                if (new FileInfo(named.Path) is { Exists: true } file)
                {
                    VirtualDisk.CopyContents(file, named.Place);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The method cannot read it either, and may not need to.
            }

            _standIns[named] = File.GetLastWriteTimeUtc(named.Place);
        }
    }

    /// <summary>Empty for a cluster, whose nodes would write over each other, and for a test project.</summary>
    public static List<SharedPath> Of(AppRequest request, string scratch)
    {
        if (request.Subject is not Subject.Tests { Source: TestSource.Method })
        {
            return [];
        }

        var paths = new Agent.Allowance(request.Allowed ?? []).Paths
            .Where(path => Directory.Exists(Path.GetDirectoryName(path)) && !VirtualDisk.IsDevice(path)).Distinct().ToList();
        var folders = paths.FindAll(Directory.Exists);
        return paths.ConvertAll(path => new SharedPath(path, IsWrittenInPlace(path) ? path : $"{scratch}/named{path}"));

        bool IsWrittenInPlace(string path) => OperatingSystem.IsWindows() || folders.Exists(folder => VirtualDisk.IsWithin(path, folder))
            || new FileInfo(path) is { Exists: true, Length: > VirtualDisk.MaxCopiedBytes };
    }

    /// <summary>Gives the real paths what the runs have made of their stand-ins.</summary>
    /// <param name="failed">Told of a path that cannot be written.</param>
    public void WriteBack(Action<string> failed)
    {
        foreach (var (named, _) in _standIns.Where(one => File.GetLastWriteTimeUtc(one.Key.Place) != one.Value))
        {
            try
            {
                if (Path.Exists(named.Place))
                {
                    FileTree.Copy(named.Place, named.Path);
                }
                else
                {
                    File.Delete(named.Path);
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                failed($"What the test wrote to {named.Path} is lost: {e.Message}");
            }
        }
    }
}
