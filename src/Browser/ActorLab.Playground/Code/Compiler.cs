using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Playground;

/// <summary>Compiles what a reader has written or changed. It runs none of it.</summary>
/// <param name="read">Gives the bytes of an assembly, by name.</param>
public sealed class Compiler(Func<string, byte[]> read)
{
    public const string ChangedPart = "ActorLab.Edited.Part";

    /// <summary>Ends the names of a reader's Akka.NET assemblies. The cluster puts another number into it whenever it loads them.</summary>
    public const string Actors = "Your00000000Actors";

    private const string Whole = "ActorLab.Edited";

    /// <summary>What the projects of the lab and its templates import in every file.</summary>
    private const string Usings = $"""
        global using System;
        global using System.Collections.Generic;
        global using System.Linq;
        global using System.Threading.Tasks;
        [assembly: System.Runtime.CompilerServices.InternalsVisibleTo("{Whole}")]
        """;

    private const string UsingsOfAlgorithms = """
        global using ActorLab.Algorithms.Signatures;
        global using Timer = ActorLab.Core.Timer;
        """;

    private const string UsingsOfExercises = """
        global using ActorLab.Core;
        global using ActorLab.Exercises;
        global using Timer = ActorLab.Core.Timer;
        """;

    /// <summary>Stands in for the command line, so that the same file runs here and with <c>dotnet run</c>.</summary>
    private const string CommandLine = """
        namespace ActorLab.Lab;

        static class Classics
        {
            public static Core.Seq<Core.Algorithm> All => [];
        }

        static class Lab
        {
            public static Core.Seq<Core.Algorithm> Given { get; private set; }

            public static Task<int> Run(string[] arguments, Core.Seq<Core.Algorithm> algorithms)
            {
                Given = algorithms;
                return Task.FromResult(0);
            }
        }
        """;

    private static readonly string[] Libraries =
    [
        "System.Private.CoreLib", "System.Runtime", "System.Collections", "System.Collections.Immutable", "System.Collections.Concurrent",
        "System.Linq", "System.Memory", "System.Text.Json", "System.Security.Cryptography", "System.Runtime.Numerics",
        "System.IO.Hashing", "MemoryPack.Core", "ActorLab.Core", "ActorLab.Algorithms", "ActorLab.Checking", "ActorLab.Models",
    ];

    private static readonly string[] LibrariesOfExhibits =
    [
        "ActorLab.Exhibits", "ActorLab.Cluster", "ActorLab.Console", "Akka", "Akka.Cluster", "Akka.DistributedData", "netstandard",
    ];

    private readonly CompilerInputs _inputs = new(read);
    private readonly Dependents _dependents = new();

    /// <summary>The last one of each name. It has the symbols of the libraries, which take long to read.</summary>
    private readonly Dictionary<string, CSharpCompilation> _compilations = [];

    /// <summary>The unchanged files that use the changed ones, as they were last compiled.</summary>
    private (string Key, byte[] Assembly)? _users;

    public ProgramCompiler Programs => field ??= new ProgramCompiler(_inputs, read);

    /// <param name="kind">What the files are.</param>
    /// <param name="files">By path. Of a classic, all the files of its folder.</param>
    /// <param name="originals">By path, the lab's text of those that the reader has changed.</param>
    /// <returns>The code; if there is none, why not.</returns>
    public (Compiled? Code, List<Mistake> Mistakes) Compile(
        CodeKind kind, Dictionary<string, string> files, Dictionary<string, string> originals)
    {
        if (kind == CodeKind.Program)
        {
            return Programs.Compile(files);
        }

        var paths = PathsOf(kind, files, originals.Keys);
        if (kind == CodeKind.Classic && originals.All(one => DeclaresTheSame(one.Key, one.Value, files[one.Key]))
            && InTwoParts(files, paths, originals.Keys) is { } parts)
        {
            return parts;
        }

        var (assembly, mistakes) = Emit(Whole, kind, files, paths);
        return (assembly is null ? null : new Compiled(LineMarks.Add(assembly, read)), mistakes);
    }

    /// <summary>For the editor's questions about the changed files. A program has <see cref="Programs"/> instead.</summary>
    public CSharpCompilation CompilationOf(CodeKind kind, Dictionary<string, string> files, IEnumerable<string> changed) =>
        CompilationOf(Whole, kind, files, PathsOf(kind, files, changed));

    private List<string> PathsOf(CodeKind kind, Dictionary<string, string> files, IEnumerable<string> changed) =>
        kind == CodeKind.Classic ? _dependents.Of(files, changed) : [.. files.Keys];

    private bool DeclaresTheSame(string path, string original, string changed) =>
        SyntaxFactory.AreEquivalent(_inputs.TreeOf($"original/{path}", original), _inputs.TreeOf(path, changed), topLevel: true);

    /// <summary>
    /// Most edits change only the bodies of methods. The scenarios and mutants that use those methods are then compiled once, against the
    /// lab's version, and serve each further edit.
    /// </summary>
    /// <returns>Null if the files cannot be parted.</returns>
    private (Compiled? Code, List<Mistake> Mistakes)? InTwoParts(
        Dictionary<string, string> files, List<string> affected, IEnumerable<string> changed)
    {
        var used = changed.SelectMany(path => _dependents.UsedBy(files, path)).Intersect(affected).ToList();
        var users = affected.Except(used).ToList();
        if (users.Count == 0)
        {
            return null;
        }

        var (part, mistakes) = Emit(ChangedPart, CodeKind.Classic, files, used);
        if (part is null)
        {
            return (null, mistakes);
        }

        var key = $"{string.Join(' ', used)} | {string.Join(' ', users)}";
        if (_users?.Key != key)
        {
            _users = Emit(Whole, CodeKind.Classic, files, users).Assembly is { } rest ? (key, LineMarks.Add(rest, read, part)) : null;
        }

        return _users is { } kept ? (new Compiled(LineMarks.Add(part, read), kept.Assembly), []) : null;
    }

    private (byte[]? Assembly, List<Mistake> Mistakes) Emit(
        string name, CodeKind kind, Dictionary<string, string> files, List<string> paths)
    {
        var (image, errors) = CompilerInputs.Emit(CompilationOf(name, kind, files, paths), resources: []);
        return (image, errors.ConvertAll(Mistake.Of));
    }

    private CSharpCompilation CompilationOf(string name, CodeKind kind, Dictionary<string, string> files, List<string> paths)
    {
        var usesExhibits = kind == CodeKind.Exercise || files.Values.Any(text => text.Contains("using Akka", StringComparison.Ordinal));
        var surroundings = kind switch
        {
            CodeKind.Own => CommandLine,
            CodeKind.Exercise => UsingsOfExercises,
            _ => usesExhibits ? "" : UsingsOfAlgorithms,
        };
        List<SyntaxTree> trees =
        [
            _inputs.TreeOf("usings", Usings), _inputs.TreeOf("lab", surroundings),
            .. paths.Select(path => _inputs.TreeOf(path, files[path])),
        ];
        var options = new CSharpCompilationOptions(
            kind == CodeKind.Own ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary,
            nullableContextOptions: NullableContextOptions.Annotations, concurrentBuild: false, warningLevel: 0);
        var extensions = paths.Where(_ => kind == CodeKind.Classic).SelectMany(path => ExtensionClasses.In(files[path]))
            .Select(extension => extension.Class).ToSet();
        var references = Libraries.Concat(usesExhibits ? LibrariesOfExhibits : [])
            .Select(library => _inputs.ReferenceTo(library, library is "ActorLab.Algorithms" or "ActorLab.Exhibits" ? extensions : []));
        if (!_compilations.TryGetValue(name, out var last) || !last.References.SequenceEqual(references)
            || last.Options.OutputKind != options.OutputKind)
        {
            last = CSharpCompilation.Create(name, trees, references, options);
        }
        else if (!last.SyntaxTrees.SequenceEqual(trees))
        {
            last = last.RemoveAllSyntaxTrees().AddSyntaxTrees(trees);
        }

        return _compilations[name] = last;
    }
}
