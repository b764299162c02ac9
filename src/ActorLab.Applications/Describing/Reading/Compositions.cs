using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Finds the ways to run what a user has named.</summary>
internal static class Compositions
{
    private const string Needs = "lab describe needs a project, a folder, a compose file or an AppHost.";

    /// <returns>The nearest compose file or AppHost that has all named projects, if there is one; and then the launch profiles.</returns>
    /// <exception cref="BadInput">It names no program.</exception>
    public static List<Composition> Of(IReadOnlyList<string> paths)
    {
        var named = paths.Select(Resolve).Distinct().ToList();
        var folder = Directory.Exists(named[0]) ? named[0] : Path.GetDirectoryName(named[0])!;
        var repository = new UsersRepository(folder);
        if (named is [var file] && IsComposition(file))
        {
            return Read(file, repository) is { Programs.Count: > 0 } composition
                ? [composition]
                : throw new BadInput($"{Shown(file)} has no program whose .NET project the lab can find: name the projects.");
        }

        if (named.Find(IsComposition) is { } among)
        {
            throw new BadInput($"{Shown(among)} says itself which programs run: name it alone.");
        }

        List<string> projects = [.. named.SelectMany(ProgramsIn).Distinct()];
        var profiles = LaunchProfile.Of(projects);
        foreach (var candidate in repository.AppHosts.Concat(repository.ComposeFiles).OrderBy(one => StepsUp(folder, one)))
        {
            try
            {
                var composition = Read(candidate, repository);
                var has = projects.ConvertAll(project => composition.Programs.Exists(one => one.Project == project));
                if (named.Exists(Directory.Exists) ? has.Contains(true) : !has.Contains(false))
                {
                    return [composition, profiles];
                }
            }
            catch (BadInput e)
            {
                profiles.Notes.Add(e.Message);
            }
        }

        return [profiles];
    }

    private static int StepsUp(string folder, string file) =>
        Path.GetRelativePath(folder, file).Split(Path.DirectorySeparatorChar).Count(part => part == "..");

    private static bool IsComposition(string path) =>
        File.Exists(path) && (Path.GetExtension(path) is ".yml" or ".yaml" || UsersRepository.IsAppHost(path));

    private static Composition Read(string file, UsersRepository repository) =>
        UsersRepository.IsAppHost(file) ? new AppHost(file, repository).Read() : new ComposeFile(file, repository).Read();

    /// <summary>A folder with one project stands for that project.</summary>
    private static string Resolve(string path)
    {
        if (!Path.Exists(path))
        {
            throw new BadInput(path.Length == 0 ? Needs : $"There is no {SafeText.Shorten(path, 200)}: {Needs}");
        }

        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        if (Directory.Exists(full))
        {
            return Directory.GetFiles(full).Where(UsersRepository.IsProject).ToList() is [var only] ? only : full;
        }

        return UsersRepository.IsProject(full) || IsComposition(full)
            ? full
            : throw new BadInput($"{Shown(full)} is another kind of file: {Needs}");
    }

    private static List<string> ProgramsIn(string path)
    {
        List<string> programs = File.Exists(path)
            ? [path]
            : [.. new UsersRepository(path).Programs.Where(one => UsersRepository.IsWithin(one, path))];
        return programs.Count > 0 ? programs : throw new BadInput($"The folder {Shown(path)} has no .NET program: name its project.");
    }

    private static string Shown(string path) => SafeText.Shorten(UsersRepository.Shown(path), 200);
}
