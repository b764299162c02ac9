using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;

namespace ActorLab.Playground;

/// <summary>
/// Answers the editor: it compiles, and it looks at one file for mistakes, completions and the meaning of a name. All of this uses Roslyn's
/// semantic model, because its workspaces start too slowly in an interpreter. The worker has one thread and cannot be interrupted, so each
/// request does one small thing, and the page decides what comes next. Every request carries all files.
/// </summary>
/// <param name="read">Gives the bytes of an assembly, by name.</param>
internal sealed class EditorRequests(Func<string, byte[]> read)
{
    private const int MaxMistakes = 50;

    private readonly Compiler _compiler = new(read);

    private AkkaAnalyzers Analyzers => field ??= new AkkaAnalyzers(read(AkkaAnalyzers.AssemblyName));

    public JsonObject Answer(EditorRequest request)
    {
        if (request is not FileQuestion question)
        {
            var (assembly, mistakes) = _compiler.Compile(request.Kind, request.Files, request.Originals);
            return new JsonObject { ["assembly"] = assembly?.ToText(), ["mistakes"] = mistakes.ToJson(ToJson) };
        }

        if (OpenFile.Of(_compiler, request.Kind, request.Files, request.Originals.Keys, question.File) is not { } file)
        {
            return [];
        }

        var position = file.PositionOf(question.Line, question.Column);
        return question switch
        {
            PageRequest.Diagnose => Diagnose(file),
            PageRequest.Analyze => new JsonObject { ["mistakes"] = ToJson(Analyzers.WarningsOf(file.Model)) },
            PageRequest.Complete =>
                new Completions(file.Model, position).ToJson(request.Kind == CodeKind.Program ? ProgramLibraries.OfPackages : []),
            PageRequest.Describe(var name) => Hovers.Of([.. new Completions(file.Model, position).Symbols(name)]),
            _ => Hovers.At(file.Model, position),
        };
    }

    private static JsonObject Diagnose(OpenFile file)
    {
        var diagnostics = file.Diagnostics();
        return new JsonObject
        {
            ["mistakes"] = ToJson(diagnostics),
            ["mayLackLibrary"] = diagnostics.Exists(OpenFile.MayLackLibrary),
        };
    }

    private static JsonArray ToJson(IEnumerable<Diagnostic> diagnostics) => diagnostics.Take(MaxMistakes).Select(Mistake.Of).ToJson(ToJson);

    private static JsonObject ToJson(Mistake mistake) => new()
    {
        ["file"] = mistake.File,
        ["line"] = mistake.Line,
        ["column"] = mistake.Column,
        ["endLine"] = mistake.EndLine,
        ["endColumn"] = mistake.EndColumn,
        ["text"] = mistake.Text,
        ["isWarning"] = mistake.IsWarning,
        ["id"] = mistake.Id,
    };
}
