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

    public JsonObject Answer(JsonNode request)
    {
        var (kind, files, originals) = (Holders.KindOf(request.Text("kind")), request.Files("files"), request.Files("originals"));
        var action = request.Text("do");
        if (action == "compile")
        {
            var (assembly, mistakes) = _compiler.Compile(kind, files, originals);
            return new JsonObject { ["assembly"] = assembly?.ToText(), ["mistakes"] = mistakes.ToJson(ToJson) };
        }

        if (OpenFile.Of(_compiler, kind, files, originals.Keys, request.Text("file")) is not { } file)
        {
            return [];
        }

        var position = file.PositionOf(request.Count("line") ?? 1, request.Count("column") ?? 1);
        return action switch
        {
            "diagnose" => Diagnose(file),
            "analyze" => new JsonObject { ["mistakes"] = ToJson(Analyzers.WarningsOf(file.Model)) },
            "complete" => new Completions(file.Model, position).ToJson(kind == CodeKind.Program ? ProgramLibraries.OfPackages : []),
            "describe" => Hovers.Of([.. new Completions(file.Model, position).Symbols(request.Text("name"))]),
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
