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
            return Compile(request);
        }

        // The compilation says in a sentence what such a project lacks, and its errors would only bury that.
        if (question is PageRequest.Diagnose && request.Kind == CodeKind.Program
            && _compiler.Programs.LeftOut.Exists(project => project.Sources.Contains(question.File)))
        {
            return [];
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

    /// <summary>With several programs, a refusal is answered too, because choosing fewer may help.</summary>
    private JsonObject Compile(EditorRequest request)
    {
        var programs = request.Kind == CodeKind.Program ? ProgramLayout.ChoicesIn(request.Files) : [];
        var chosen = ProgramChoice.Among(programs, request.Files);
        (Compiled? Code, List<Mistake> Mistakes) result;
        try
        {
            result = _compiler.Compile(request.Kind, request.Files, request.Originals);
        }
        catch (BadInput refusal) when (programs.Count > 1)
        {
            result = (null, [Mistake.At("", 1, $"{refusal.Message} Choose what runs under “Programs”.") with { IsOfTab = true }]);
        }

        return new JsonObject
        {
            ["assembly"] = result.Code?.ToText(),
            ["mistakes"] = result.Mistakes.ToJson(ToJson),
            ["programs"] = programs.ToJson(program => new JsonObject
            {
                ["name"] = programs.Count(other => other.Name == program.Name) > 1 ? program.Path : program.Name,
                ["path"] = program.Path,
                ["source"] = program.Sources.MaxBy(path => path.EndsWith("Program.cs", StringComparison.Ordinal)),
                ["command"] = RunAdvice.DotNetCommandOf(program),
                ["isChosen"] = chosen.Contains(program),
                ["isLeftOut"] = _compiler.Programs.LeftOut.Exists(project => project.Path == program.Path),
            }),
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

    private static JsonArray ToJson(IEnumerable<Diagnostic> diagnostics) =>
        diagnostics.Take(MaxMistakes).Select(found => OlderAkka.Explain(found) ?? Mistake.Of(found)).ToJson(ToJson);

    private static JsonObject ToJson(Mistake mistake) => new()
    {
        ["file"] = mistake.File,
        ["line"] = mistake.Line,
        ["column"] = mistake.Column,
        ["endLine"] = mistake.EndLine,
        ["endColumn"] = mistake.EndColumn,
        ["text"] = mistake.Text,
        ["isWarning"] = mistake.IsWarning,
        ["isOfTab"] = mistake.IsOfTab,
        ["id"] = mistake.Id,
    };
}
