namespace ActorLab.Applications;

/// <summary>Resolves the links in a path. Through a link, MSBuild misses the <c>Directory.Build.props</c> above a project.</summary>
internal static class RealFolder
{
    /// <param name="file">A full path.</param>
    /// <returns>The folder that really holds it.</returns>
    public static string Of(string file) => Resolve(Path.GetDirectoryName(file)!);

    private static string Resolve(string folder)
    {
        if (Path.GetDirectoryName(folder) is not { } parent)
        {
            return folder;
        }

        var entry = new DirectoryInfo(Path.Combine(Resolve(parent), Path.GetFileName(folder)));
        return entry.LinkTarget is null
            ? entry.FullName
            : Resolve(Path.TrimEndingDirectorySeparator(entry.ResolveLinkTarget(returnFinalTarget: true)!.FullName));
    }
}
