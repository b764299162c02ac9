namespace ActorLab.Playground;

/// <summary>Divides a reader's files into projects, as <c>dotnet build</c> and <c>lab simulate --app</c> would.</summary>
public static class ProgramLayout
{
    private const int MaxProjects = 12;

    /// <returns>Each project comes after those that it refers to. Tests are left out.</returns>
    /// <exception cref="BadInput">A project file cannot be read, or there are too many.</exception>
    public static List<ProgramProject> Of(Dictionary<string, string> files)
    {
        var projectFiles = files.Keys.Where(path => path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase)).Order().ToList();
        if (projectFiles.Count > MaxProjects)
        {
            throw new BadInput($"The page compiles at most {MaxProjects} projects, and these files have {projectFiles.Count}.");
        }

        var sources = files.Keys.Where(ProjectFile.IsSource).ToList();
        var descriptions = sources.FindAll(path => Directives(files, path, "project").Any());
        var programFiles = files.Where(file => !descriptions.Contains(file.Key)).ToDictionary();
        var all = projectFiles.Select(path => new ProjectFile(path, programFiles)).ToList();
        var projects = all.Where(file => !file.IsTest).Select(file => file.ToProject()).ToList();
        var loose = sources.Except(descriptions).Except(projects.SelectMany(project => project.Sources))
            .Where(path => !all.Exists(file => file.Contains(path))).ToList();
        if (projectFiles.Count == 0 && loose.Count > 0)
        {
            var contents = files.Keys.Where(path => !ProjectFile.IsSource(path)).ToDictionary(path => path);
            projects.Add(OfFiles("Program", loose, files) with { IsExecutable = true, Contents = contents });
        }
        else
        {
            descriptions.AddRange(loose.Where(path => files[path].Contains("ClusterApp", StringComparison.Ordinal)));
        }

        if (descriptions.Count > 0)
        {
            var name = $"{Path.GetFileNameWithoutExtension(descriptions[0])}.Description";
            var references = projects.ConvertAll(project => project.Path);
            projects.Add(OfFiles(ProjectFile.ToName(name), descriptions, files) with { IsDescription = true, References = references });
        }

        return InOrder(projects);
    }

    /// <summary>Files without a project are built like a file-based program, which names its packages in <c>#:</c> directives.</summary>
    private static ProgramProject OfFiles(string name, List<string> sources, Dictionary<string, string> files) => new(name, sources[0])
    {
        Sources = sources,
        Usings = [.. ProjectFile.ImplicitUsings],
        Packages = [.. sources.SelectMany(path => Directives(files, path, "package").Concat(Directives(files, path, "sdk")))],
        HasNullable = true,
    };

    private static IEnumerable<PackageUse> Directives(Dictionary<string, string> files, string path, string kind)
    {
        var start = $"#:{kind} ";
        return !files[path].Contains(start, StringComparison.Ordinal) ? [] : files[path].Split('\n').Index()
            .Where(line => line.Item.StartsWith(start, StringComparison.Ordinal))
            .Select(line => new PackageUse(line.Item[start.Length..].Split('@')[0].Trim(), path, line.Index + 1));
    }

    private static List<ProgramProject> InOrder(List<ProgramProject> projects)
    {
        if (projects.CountBy(project => project.Name).FirstOrDefault(name => name.Value > 1).Key is { } repeated)
        {
            throw new BadInput($"Two projects are called {repeated}: keep only the one that should run.");
        }

        var ordered = new List<ProgramProject>();
        var waiting = projects.ToList();
        while (waiting.Count > 0)
        {
            var next = waiting.Find(project => !waiting.Exists(other => project.References.Contains(other.Path)))
                ?? throw new BadInput($"{waiting[0].Path} and the projects that it refers to refer to each other in a circle.");
            waiting.Remove(next);
            ordered.Add(next);
        }

        return ordered;
    }
}
