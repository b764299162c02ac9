namespace ActorLab.Tests;

/// <summary>A test against the test data of another project, which is not part of this repository: see tests/vectors/README.md.</summary>
public sealed class PublishedFactAttribute : FactAttribute
{
    public PublishedFactAttribute() => Skip = string.IsNullOrEmpty(Published.Folder)
        ? $"It needs test data that other projects published: set {Published.Variable} to their folder, as tests/vectors/README.md describes."
        : null;
}

internal static class Published
{
    public const string Variable = "ACTORLAB_VECTORS";

    public static string? Folder => Environment.GetEnvironmentVariable(Variable);

    public static string PathOf(string file) => Path.Combine(Folder!, file);

    public static string Read(string file) => File.ReadAllText(PathOf(file));
}
