namespace ActorLab.Tests.Architecture;

/// <summary>The source tree that these tests were built from.</summary>
internal static class Repository
{
    public static string Root { get; } = Find();

    private static string Find()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "ActorLab.sln")))
        {
            folder = folder.Parent ?? throw new InvalidOperationException("The tests do not run below ActorLab.sln.");
        }

        return folder.FullName;
    }
}
