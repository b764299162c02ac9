using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Where a new description goes. It replaces no file, and does not become part of a project.</summary>
internal static class DescriptionFile
{
    /// <summary>Projects do not compile what is in a folder whose name begins with a dot.</summary>
    private const string Hidden = ".actorlab";

    /// <param name="given">What <c>--out</c> says; null if it is not given.</param>
    /// <param name="named">The first path that the user has named.</param>
    /// <returns>A full path.</returns>
    /// <exception cref="BadInput">It cannot go there.</exception>
    public static string PathFor(string? given, string named) =>
        Place(given, named, suffix: "") is var file && IsTaken(file) ? throw Exists(file) : file;

    private static bool IsTaken(string file) => Path.Exists(file) || new FileInfo(file).LinkTarget is not null;

    private static string Place(string? given, string named, string suffix)
    {
        if (given is not null && Path.GetExtension(given) != ".cs")
        {
            throw new BadInput($"--out needs the name of a .cs file, not \"{SafeText.Shorten(given, 200)}\".");
        }

        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(named));
        var name = UsersRepository.IsProject(full) ? Path.GetFileNameWithoutExtension(full)
            : Path.GetFileName(Directory.Exists(full) ? full : Path.GetDirectoryName(full)!);
        var file = Path.GetFullPath(given ?? $"{CSharpText.Identifier(name)}{suffix}.cs");
        if (ProjectAround(file) is { } project)
        {
            file = given is null ? Path.GetFullPath(Path.Combine(Hidden, Path.GetFileName(file)))
                : throw new BadInput($"{Path.GetFileName(project)} would compile {Shown(file)} too: choose a folder outside it.");
        }

        return file;
    }

    /// <summary>The usual place, with a number in the name if a file is there.</summary>
    public static string FreePathFor(string named) => Enumerable.Range(1, int.MaxValue)
        .Select(number => Place(given: null, named, suffix: number == 1 ? "" : $"{number}")).First(file => !IsTaken(file));

    /// <exception cref="BadInput">The file has appeared meanwhile, or cannot be written.</exception>
    public static void Write(string file, string text)
    {
        try
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            using var writer = new StreamWriter(new FileStream(file, FileMode.CreateNew));
            writer.Write(text);
        }
        catch (IOException e)
        {
            throw new BadInput($"{Shown(file)} cannot be written: {e.Message}");
        }
    }

    private static BadInput Exists(string file) => new($"{Shown(file)} exists, and the lab overwrites no file: name another with --out.");

    private static string? ProjectAround(string file) => UsersRepository.Above(Path.GetDirectoryName(file)!)
        .TakeWhile(folder => !Path.GetFileName(folder).StartsWith('.')).Where(Directory.Exists)
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*.csproj", new EnumerationOptions())).FirstOrDefault();

    private static string Shown(string file) => SafeText.Shorten(UsersRepository.Shown(file), 200);
}
