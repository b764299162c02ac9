namespace ActorLab.Playground;

/// <summary>Divides a reader's files into projects, as <c>dotnet build</c> and <c>lab simulate --app</c> would.</summary>
public static class ProgramLayout
{
    private const int MaxProjects = 12;

    /// <returns>The chosen programs and what they need. Each project comes after those that it refers to.</returns>
    /// <exception cref="BadInput">A project file cannot be read, or there are too many.</exception>
    public static List<ProgramProject> Of(Dictionary<string, string> files)
    {
        var all = AllOf(files);
        var roots = all.Exists(project => project.IsDescription) ? all : ProgramChoice.Among(all.FindAll(one => one.IsExecutable), files);
        var needed = all.Intersect(roots.SelectMany(root => root.WithReferences(all))).ToList();
        if (needed.Count(project => !project.IsDescription) is > MaxProjects and var count)
        {
            throw new BadInput($"The page compiles at most {MaxProjects} projects, and what is to run needs {count}.");
        }

        return InOrder(needed);
    }

    /// <summary>All programs, chosen or not. There are none to choose from if a description says what runs.</summary>
    /// <exception cref="BadInput">A project file cannot be read.</exception>
    public static List<ProgramProject> ChoicesIn(Dictionary<string, string> files) =>
        AllOf(files) is var all && all.Exists(project => project.IsDescription) ? [] : all.FindAll(project => project.IsExecutable);

    private static List<ProgramProject> AllOf(Dictionary<string, string> files)
    {
        var projectFiles = files.Keys.Where(path => path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase)).Order().ToList();
        var sources = files.Keys.Where(ProjectFile.IsSource).ToList();
        var descriptions = sources.FindAll(path => Directives(files, path, "project").Any());
        var programFiles = files.Where(file => !descriptions.Contains(file.Key)).ToDictionary();
        var all = projectFiles.Select(path => new ProjectFile(path, programFiles)).ToList();
        var byKind = all.ToLookup(file => file.IsTest, file => file.ToProject());
        var projects = byKind[false].ToList();
        var loose = sources.Except(descriptions).Except(projects.SelectMany(project => project.Sources))
            .Where(path => !all.Exists(file => file.Contains(path))).ToList();
        if (projectFiles.Count == 0 && loose.Count > 0)
        {
            var contents = files.Keys.Where(path => !ProjectFile.IsSource(path)).ToDictionary(path => path);
            var program = OfFiles("Program", loose, files) with { IsExecutable = true, Contents = contents, Copied = contents };
            projects.Add(TestProjects.AreOnlyTests([.. loose.Select(path => files[path])]) ? TestProjects.AsProgram(program) : program);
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
        else
        {
            projects.AddRange(byKind[true].Where(TestProjects.CanRun).Select(TestProjects.AsProgram));
        }

        return projects;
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
            .Select(line => (Parts: line.Item[start.Length..].Split('@', StringSplitOptions.TrimEntries), Number: line.Index + 1))
            .Select(line => new PackageUse(line.Parts[0], path, line.Number) { Version = line.Parts.ElementAtOrDefault(1) });
    }

    private static List<ProgramProject> InOrder(List<ProgramProject> projects)
    {
        if (projects.CountBy(project => project.Name).FirstOrDefault(name => name.Value > 1).Key is { } repeated)
        {
            throw new BadInput($"Two projects are called {repeated}: run only one of them.");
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
