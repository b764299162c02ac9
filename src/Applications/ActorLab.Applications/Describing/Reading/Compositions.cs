using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Finds the ways to run what a user has named.</summary>
internal static class Compositions
{
    private const int MaxUnusedShown = 3;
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
            var composition = Read(file, repository);
            var refusal = $"{Shown(file)} has no program whose .NET project the lab can find: name the projects.";
            return composition.Programs.Count > 0
                ? [composition]
                : throw new BadInput(Workbench.Secrets.Shorten(string.Join(' ', composition.Notes.Prepend(refusal)), 2_000));
        }

        if (named.Find(IsComposition) is { } among)
        {
            throw new BadInput($"{Shown(among)} says itself which programs run: name it alone.");
        }

        List<string> projects = [.. named.SelectMany(ProgramsIn).Distinct()];
        var profiles = LaunchProfile.Of(projects);
        var unreadable = new List<string>();
        var unused = repository.AppHosts.Concat(repository.ComposeFiles).OrderBy(one => StepsUp(folder, one)).ToList();
        List<Composition> found = [profiles];
        foreach (var candidate in unused.ToList())
        {
            try
            {
                var composition = Read(candidate, repository);
                var lacking = projects.Except(composition.Programs.Select(program => program.Project)).ToList();
                if (named.Exists(Directory.Exists) ? lacking.Count < projects.Count : lacking.Count == 0)
                {
                    composition.Note(lacking.Select(Shown), names => $"No node runs {names}.");
                    unused.Remove(candidate);
                    found.Insert(0, composition);
                    break;
                }
            }
            catch (BadInput e)
            {
                unreadable.Add(e.Message);
                unused.Remove(candidate);
            }
        }

        var more = unused.Count > MaxUnusedShown ? $" and {unused.Count - MaxUnusedShown:N0} more" : "";
        foreach (var composition in found)
        {
            composition.Notes.AddRange(unreadable);
            composition.Note(
                unused.Take(MaxUnusedShown).Select(Shown), names => $"The lab did not use {names}{more}. Name such a file to describe it.");
        }

        return found;
    }

    private static int StepsUp(string folder, string file) =>
        Path.GetRelativePath(folder, file).Split(Path.DirectorySeparatorChar).Count(part => part == "..");

    private static bool IsComposition(string path) =>
        File.Exists(path) && (Path.GetExtension(path) is ".yml" or ".yaml" || UsersRepository.IsAppHost(path));

    private static Composition Read(string file, UsersRepository repository)
    {
        if (!UsersRepository.IsAppHost(file))
        {
            return new ComposeFile(file, repository).Read();
        }

        SdkRoslyn.Require();
        return new AppHost(file, repository).Read();
    }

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
