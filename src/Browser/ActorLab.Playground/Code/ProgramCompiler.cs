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
    private const string NoMain = "CS5001";

    private static readonly string[] UsualSymbols =
    [
        "DEBUG", "TRACE", "NET", "NET11_0", "NETCOREAPP", "NETCOREAPP3_1_OR_GREATER",
        .. Enumerable.Range(5, 7).Select(version => $"NET{version}_0_OR_GREATER"),
    ];

    /// <summary>By the name of the project. A compilation keeps what it has bound, so it is reused while its inputs stay.</summary>
    private readonly Dictionary<string, CSharpCompilation> _compilations = [];

    private readonly Dictionary<string, Emitted> _emitted = [];

    /// <summary>Set once a program has needed a library that it does not name.</summary>
    private bool _needsAllLibraries;

    /// <summary>The projects in the order in which they are built, each with its compilation.</summary>
    /// <exception cref="BadInput">The files are not a program.</exception>
    public List<(ProgramProject Project, CSharpCompilation Compilation)> CompilationsOf(Dictionary<string, string> files) =>
        CompilationsOf(files, _needsAllLibraries);

    /// <param name="files">By path: sources, project files, and files that the program reads.</param>
    /// <returns>The code, with warnings about what was left out or replaced; if there is no code, why not.</returns>
    /// <exception cref="BadInput">The files are not a program.</exception>
    public (Compiled? Code, List<Mistake> Mistakes) Compile(Dictionary<string, string> files)
    {
        var projects = CompilationsOf(files);
        var (built, errors) = Emit(projects, files);
        if (MissingPackages.MayLackLibrary(errors) && !_needsAllLibraries)
        {
            var fewer = errors.Count;
            projects = CompilationsOf(files, hasAllLibraries: true);
            (built, errors) = Emit(projects, files);
            _needsAllLibraries = errors.Count < fewer;
        }

        var code = new Compiled([.. built.Select(emitted => emitted.Prepared)]);
        if (errors.Count == 0)
        {
            var warnings = projects.Where(pair => pair.Project.IsExecutable)
                .Select(pair => MissingPackages.WarnOfSockets(pair.Project, pair.Compilation, files));
            return (code, [.. warnings.OfType<Mistake>().Take(1), .. StandIns.WarningsFor(files)]);
        }

        var (failed, compilation) = projects[built.Count];
        var mistakes = errors.ConvertAll(error => error.Id == NoMain
            ? Mistake.At(failed.Path, 1, "The program has no Main and no top-level statements, so nothing starts it.")
            : Mistake.Of(error));
        if (failed.IsDescription && built.Count > 0)
        {
            var warning = Mistake.At(
                failed.Path, 1, "The description does not compile, so the program runs without its clients and checks.");
            return (code, [warning with { IsWarning = true }, .. mistakes]);
        }

        var packages = projects.Take(built.Count + 1).Reverse().SelectMany(pair => pair.Project.Packages);
        return (null, MissingPackages.Explain(failed, packages, compilation, errors, files) is { } missing ? [missing] : mistakes);
    }

    private static IEnumerable<ResourceDescription> ResourcesOf(Dictionary<string, string> texts) => texts.Select(resource =>
        new ResourceDescription(resource.Key, () => new MemoryStream(Encoding.UTF8.GetBytes(resource.Value)), isPublic: true));

    /// <summary>Nearly every project imports <c>System.Net.Http</c>, and few need its library to be opened.</summary>
    private static IEnumerable<string> UsingsOf(ProgramProject project, Dictionary<string, string> files) => project.Usings
        .Where(name => name is not ("System.Net.Http" or "System.Net.Http.Json")
            || project.Sources.Any(path => files[path].Contains("Http", StringComparison.Ordinal)));

    private List<(ProgramProject Project, CSharpCompilation Compilation)> CompilationsOf(
        Dictionary<string, string> files, bool hasAllLibraries)
    {
        var projects = ProgramLayout.Of(files);
        if (!projects.Exists(project => project.IsExecutable))
        {
            throw new BadInput("None of these files is a program: add a Program.cs, or a project with <OutputType>Exe</OutputType>.");
        }

        files = StandIns.AddTo(projects, files);

        // All projects get the same libraries, so that the compiler reads each of those only once.
        var source = string.Join(
            '\n', projects.SelectMany(project => project.Sources.Select(path => files[path]).Concat(UsingsOf(project, files))));
        var libraries = (hasAllLibraries ? ProgramLibraries.All : ProgramLibraries.NamedIn(source))
            .Concat(ProgramLibraries.ExtrasIn(source)).Append(typeof(Waits).Assembly.GetName().Name!)
            .Select(name => inputs.ReferenceTo(name)).ToList();
        var result = new List<(ProgramProject Project, CSharpCompilation Compilation)>();
        var needed = new Dictionary<string, List<string>>();
        foreach (var project in projects)
        {
            needed[project.Path] = [.. project.References.SelectMany(path => needed.GetValueOrDefault(path, []).Append(path))];
            var others = result.Where(other => needed[project.Path].Contains(other.Project.Path)).Select(other => other.Compilation);
            result.Add((project, CompilationOf(project, TreesOf(project, projects, files), libraries, [.. others])));
        }

        return result;
    }

    /// <summary>The assemblies are renamed, so their attributes cannot say who sees internal types. All projects do.</summary>
    private List<SyntaxTree> TreesOf(ProgramProject project, List<ProgramProject> all, Dictionary<string, string> files)
    {
        string[] symbols = [.. UsualSymbols, .. project.Symbols];
        var generated = UsingsOf(project, files).Select(name => $"global using {name};").Concat(all.Where(other => other != project)
            .Select(other => $"[assembly: System.Runtime.CompilerServices.InternalsVisibleTo(\"{other.AssemblyName}\")]"));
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
            nullableContextOptions: NullableContextOptions.Annotations, allowUnsafe: true, concurrentBuild: false, warningLevel: 0);
        var last = _compilations.GetValueOrDefault(project.Name);
        var hasSameReferences = last is not null && last.References.OfType<PortableExecutableReference>().SequenceEqual(libraries)
            && last.References.OfType<CompilationReference>().Select(reference => reference.Compilation).SequenceEqual(others);
        if (!hasSameReferences || last!.Options.OutputKind != options.OutputKind)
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

    /// <returns>The assemblies up to the first project that has errors, and those.</returns>
    private (List<Emitted> Built, List<Diagnostic> Errors) Emit(
        List<(ProgramProject Project, CSharpCompilation Compilation)> projects, Dictionary<string, string> files)
    {
        var built = new List<Emitted>();
        foreach (var (project, compilation) in projects)
        {
            var resources = project.Contents.ToDictionary(file => ProgramAssembly.FilePrefix + file.Key, file => files[file.Value])
                .Concat(project.Resources.ToDictionary(resource => resource.Key, resource => files[resource.Value])).ToDictionary();
            if (!_emitted.TryGetValue(project.Name, out var emitted) || emitted.Compilation != compilation
                || !emitted.Resources.SequenceEqual(resources))
            {
                var (image, errors) = EmitWithAwaits(compilation, resources);
                if (image is null)
                {
                    return (built, errors);
                }

                var prepared = ProgramAssembly.Prepare(
                    image, name => built.Find(other => other.Compilation.AssemblyName == name)?.Image ?? read(name));
                _emitted[project.Name] = emitted = new Emitted(compilation, resources, image, prepared);
            }

            built.Add(emitted);
        }

        return (built, []);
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
