using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Playground;

/// <summary>
/// Compiles an ordinary Akka.NET program, one assembly for each project. <see cref="ProgramLayout"/> finds the projects,
/// <see cref="BlockingCalls"/> turns their waits into awaits, and <see cref="ProgramAssembly"/> gives each node its own static fields.
/// A project whose files have not changed is not compiled again.
/// </summary>
/// <param name="inputs">Shared with the compiler of roles.</param>
/// <param name="read">Gives the bytes of a library, by name.</param>
public sealed class ProgramCompiler(CompilerInputs inputs, Func<string, byte[]> read)
{
    /// <summary>By the name of the project. A compilation keeps what it has bound, so it is reused while its inputs stay.</summary>
    private readonly Dictionary<string, CSharpCompilation> _compilations = [];

    private readonly Dictionary<string, Emitted> _emitted = [];

    /// <summary>The parts of .NET that a program has needed, and that <see cref="ProgramLibraries"/> does not list.</summary>
    private readonly List<string> _rareLibraries = [];

    /// <summary>Set once a program has needed a library that it does not name.</summary>
    private bool _needsAllLibraries;

    /// <summary>The projects of the last compilation that need what the tab lacks.</summary>
    public List<ProgramProject> LeftOut { get; private set; } = [];

    /// <summary>The projects in the order in which they are built, each with its compilation.</summary>
    /// <exception cref="BadInput">The files are not a program.</exception>
    public List<(ProgramProject Project, CSharpCompilation Compilation)> CompilationsOf(Dictionary<string, string> files) =>
        CompilationsOf(files, _needsAllLibraries);

    /// <param name="files">By path: sources, project files, and files that the program reads.</param>
    /// <returns>The code, with warnings about what was left out or replaced; if there is no code, why not.</returns>
    /// <exception cref="BadInput">The files are not a program.</exception>
    public (Compiled? Code, List<Mistake> Mistakes) Compile(Dictionary<string, string> files)
    {
        LeftOut = [];
        var (compilations, built, failed) = EmitWithEnoughLibraries(files);
        var projects = compilations.ConvertAll(pair => pair.Project);
        var notes = projects.SelectMany(project => project.Warnings).Distinct().ToList();
        var reasons = new List<(ProgramProject Program, List<Mistake> Mistakes)>();
        foreach (var needed in projects.Where(project => project.IsExecutable).Select(program => program.WithReferences(projects)))
        {
            if (failed.Find(failure => needed.Contains(failure.Project)) is not { } failure)
            {
                continue;
            }

            if (failure.BlameTab(needed, files) is not { } mistakes)
            {
                var version = failure.VersionNote([.. needed.SelectMany(project => project.Packages)], RunAdvice.For(needed, files));
                return (null, [.. failure.Mistakes, .. notes, .. version is null ? [] : new[] { version with { IsWarning = true } }]);
            }

            reasons.Add((needed[0], mistakes));
            LeftOut.AddRange([needed[0], failure.Project]);
        }

        var running = compilations.FindAll(pair => pair.Project.IsExecutable && !LeftOut.Contains(pair.Project));
        if (running.Count == 0)
        {
            return (null, [.. reasons.SelectMany(reason => reason.Mistakes).Distinct(), .. notes]);
        }

        var sockets = running.Select(pair =>
            MissingPackages.WarnOfSockets(pair.Compilation, () => RunAdvice.For(pair.Project.WithReferences(projects), files)));
        return (new Compiled([.. built.Select(emitted => emitted.Prepared)]),
        [
            .. OfDescription(projects, failed), .. reasons.SelectMany(reason => AsLeftOut(reason.Program, reason.Mistakes)), .. notes,
            .. sockets.OfType<Mistake>().Take(1), .. StandIns.WarningsFor(InUse(projects, files)),
        ]);
    }

    /// <summary>Without the sources of tests, and of programs that were not chosen.</summary>
    private static Dictionary<string, string> InUse(List<ProgramProject> projects, Dictionary<string, string> files)
    {
        var used = projects.SelectMany(project => project.Sources.Concat(project.Resources.Values).Concat(project.Copied.Values));
        return files.ExceptBy(files.Keys.Where(ProjectFile.IsSource).Except(used), file => file.Key).ToDictionary();
    }

    private static IEnumerable<Mistake> AsLeftOut(ProgramProject program, List<Mistake> reasons) => reasons
        .Select((reason, index) => index == 0 ? reason with { Text = $"{program.Name} is left out. {reason.Text}" } : reason)
        .Select(reason => reason with { IsWarning = true, Id = null });

    /// <summary>A description refers to all projects, so any failure leaves it out.</summary>
    private static List<Mistake> OfDescription(List<ProgramProject> projects, List<FailedProject> failed)
    {
        if (failed.Count == 0 || projects.Find(project => project.IsDescription) is not { } description)
        {
            return [];
        }

        var warning = Mistake.At(
            description.Path, 1, "The description does not compile, so the program runs without its clients and checks.");
        var ofPrograms = projects.Where(project => project.IsExecutable).SelectMany(program => program.WithReferences(projects));
        var own = failed.ExceptBy(ofPrograms, failure => failure.Project);
        return [warning with { IsWarning = true }, .. own.SelectMany(failure => failure.Mistakes)];
    }

    private (List<(ProgramProject Project, CSharpCompilation Compilation)> Projects, List<Emitted> Built, List<FailedProject> Failed)
        EmitWithEnoughLibraries(Dictionary<string, string> files)
    {
        var hasAll = _needsAllLibraries;
        var fewer = 0;
        while (true)
        {
            var projects = CompilationsOf(files, hasAll);
            var (built, failed) = Emit(projects, files);
            var errors = failed.SelectMany(failure => failure.Errors).ToList();
            var rare = MissingPackages.ForwardedTo(errors).Except(_rareLibraries).Except(ProgramLibraries.All).ToList();
            _needsAllLibraries |= errors.Count < fewer;
            if (rare.Count > 0)
            {
                _rareLibraries.AddRange(rare);
            }
            else if (!hasAll && MissingPackages.MayLackLibrary(errors))
            {
                (hasAll, fewer) = (true, errors.Count);
            }
            else
            {
                return (projects, built, failed);
            }
        }
    }

    /// <summary>A program takes along the files of its folder, and those that it and its libraries copy to its output.</summary>
    private static Dictionary<string, string> FilesBeside(ProgramProject program, List<ProgramProject> all) => !program.IsExecutable ? []
        : program.WithReferences(all).SelectMany(project => project.Copied)
            .Select(file => KeyValuePair.Create($"{ProgramProject.OutputFolder}/{file.Key}", file.Value))
            .UnionBy(program.Contents, file => file.Key).ToDictionary();

    private static IEnumerable<ResourceDescription> ResourcesOf(Dictionary<string, string> texts) => texts.Select(resource =>
        new ResourceDescription(resource.Key, () => new MemoryStream(Encoding.UTF8.GetBytes(resource.Value)), isPublic: true));

    /// <summary>Nearly every project imports <c>System.Net.Http</c>, and few need its library to be opened.</summary>
    private static IEnumerable<string> UsingsOf(ProgramProject project, Dictionary<string, string> files) => project.Usings
        .Union(WebUsings.Of(project, files)).Where(name => name is not ("System.Net.Http" or "System.Net.Http.Json")
            || project.Sources.Any(path => files[path].Contains("Http", StringComparison.Ordinal)));

    private List<(ProgramProject Project, CSharpCompilation Compilation)> CompilationsOf(
        Dictionary<string, string> files, bool hasAllLibraries)
    {
        var projects = ProgramLayout.Of(files);
        if (!projects.Exists(project => project.IsExecutable))
        {
            throw new BadInput("None of these files is a program: add a Program.cs, or a project with <OutputType>Exe</OutputType>.");
        }

        files = StandIns.AddTo(projects, InUse(projects, files));

        // All projects get the same libraries, so that the compiler reads each of those only once.
        var source = string.Join(
            '\n', projects.SelectMany(project => project.Sources.Select(path => files[path]).Concat(UsingsOf(project, files))));
        var libraries = (hasAllLibraries ? ProgramLibraries.AllFor(source) : ProgramLibraries.NamedIn(source))
            .Concat(_rareLibraries).Concat(ProgramLibraries.ExtrasIn(source)).Concat(TestProjects.LibrariesOf(projects, source))
            .Append(typeof(Waits).Assembly.GetName().Name!).Distinct()
            .Select(name => inputs.ReferenceTo(name)).ToList();
        var result = new List<(ProgramProject Project, CSharpCompilation Compilation)>();
        foreach (var project in projects)
        {
            var needed = project.WithReferences(projects);
            var others = result.Where(other => needed.Contains(other.Project)).Select(other => other.Compilation);
            result.Add((project, CompilationOf(project, TreesOf(project, projects, files), libraries, [.. others])));
        }

        return result;
    }

    /// <summary>The assemblies are renamed, so their attributes cannot say who sees internal types. All projects do.</summary>
    private List<SyntaxTree> TreesOf(ProgramProject project, List<ProgramProject> all, Dictionary<string, string> files)
    {
        string[] symbols = [.. project.Symbols];
        var generated = UsingsOf(project, files).Select(name => $"global using {name};").Concat(all.Where(other => other != project)
            .Select(other => $"[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"{other.AssemblyName}\")]"));
        generated = generated.Concat(all.Where(other => project.References.Contains(other.Path))
            .Select(other => $"[assembly: System.Reflection.AssemblyMetadata(\"{ProgramAssembly.ReferenceKey}\", \"{other.Name}\")]"));
        generated = generated.Append(project.IsTest ? TestProjects.MainClass : "");
        var inProjectFile = ProjectFile.IsSource(project.Path) ? $"the usings of {project.Name}" : project.Path;
        return
        [
            inputs.TreeOf(inProjectFile, string.Join(' ', generated), symbols),
            .. project.Sources.Select(path => inputs.TreeOf(path, files[path], symbols)),
        ];
    }

    private CSharpCompilation CompilationOf(
        ProgramProject project, List<SyntaxTree> trees, List<MetadataReference> libraries, List<CSharpCompilation> others)
    {
        var options = new CSharpCompilationOptions(
            project.IsExecutable ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary,
            mainTypeName: project.IsExecutable ? project.MainType : null, checkOverflow: project.ChecksOverflow,
            nullableContextOptions: NullableContextOptions.Annotations, allowUnsafe: true, concurrentBuild: false, warningLevel: 0);
        var last = _compilations.GetValueOrDefault(project.Name);
        var hasSameReferences = last is not null && last.References.OfType<PortableExecutableReference>().SequenceEqual(libraries)
            && last.References.OfType<CompilationReference>().Select(reference => reference.Compilation).SequenceEqual(others);
        if (!hasSameReferences || !last!.Options.Equals(options))
        {
            last = CSharpCompilation.Create(
                project.AssemblyName, trees, [.. libraries, .. others.Select(other => other.ToMetadataReference())], options);
        }
        else if (!last.SyntaxTrees.SequenceEqual(trees))
        {
            last = last.RemoveAllSyntaxTrees().AddSyntaxTrees(trees);
        }

        return _compilations[project.Name] = last;
    }

    /// <returns>The assemblies, and the projects with errors. A project that needs one of those is in neither list.</returns>
    private (List<Emitted> Built, List<FailedProject> Failed) Emit(
        List<(ProgramProject Project, CSharpCompilation Compilation)> projects, Dictionary<string, string> files)
    {
        var built = new List<Emitted>();
        var failed = new List<FailedProject>();
        var all = projects.ConvertAll(pair => pair.Project);
        foreach (var (project, compilation) in projects)
        {
            if (project.WithReferences(all).Intersect(failed.Select(failure => failure.Project)).Any())
            {
                continue;
            }

            var resources = FilesBeside(project, all).ToDictionary(file => ProgramAssembly.FilePrefix + file.Key, file => files[file.Value])
                .Concat(project.Resources.ToDictionary(resource => resource.Key, resource => files[resource.Value])).ToDictionary();
            if (!_emitted.TryGetValue(project.Name, out var emitted) || emitted.Compilation != compilation
                || !emitted.Resources.SequenceEqual(resources))
            {
                var (image, errors) = EmitWithAwaits(compilation, resources);
                if (image is null)
                {
                    failed.Add(new FailedProject(project, compilation, errors));
                    continue;
                }

                var prepared = ProgramAssembly.Prepare(
                    image, name => built.Find(other => other.Compilation.AssemblyName == name)?.Image ?? read(name));
                _emitted[project.Name] = emitted = new Emitted(compilation, resources, image, prepared);
            }

            built.Add(emitted);
        }

        return (built, failed);
    }

    /// <summary>Errors are those of the code as it was written. If only its rewritten form has any, it runs as it was written.</summary>
    private static (byte[]? Image, List<Diagnostic> Errors) EmitWithAwaits(
        CSharpCompilation compilation, Dictionary<string, string> resources)
    {
        if (BlockingCalls.Rewrite(compilation) is { } awaiting && CompilerInputs.Emit(awaiting, ResourcesOf(resources)).Image is { } image)
        {
            return (image, []);
        }

        return CompilerInputs.Emit(compilation, ResourcesOf(resources));
    }

    private sealed record Emitted(CSharpCompilation Compilation, Dictionary<string, string> Resources, byte[] Image, byte[] Prepared);
}
