using System.Text.RegularExpressions;
using Mono.Cecil;
using Mono.Cecil.Cil;

namespace ActorLab.Seeded;

/// <summary>Finds the line of a call in the source, because a PDB gives all calls of a statement the line on which that begins.</summary>
internal sealed class CallLines
{
    private readonly Dictionary<string, string[]> _files = [];

    /// <returns>The statement's first line, unless just one of its lines names the call.</returns>
    public SourceLine Of(MethodReference called, SequencePoint statement)
    {
        var file = statement.Document.Url;
        if (statement.StartLine == statement.EndLine)
        {
            return new(file, statement.StartLine);
        }

        var name = $@"\b{Regex.Escape(called.Name)}\s*";
        var lines = Read(file).Index().Skip(statement.StartLine - 1).Take(statement.EndLine - statement.StartLine + 1)
            .Where(line => Regex.IsMatch(line.Item, $"{name}[(<]")).ToList();
        if (lines.Count > 1 && called is GenericInstanceMethod { GenericArguments: [var type, ..] })
        {
            lines.RemoveAll(line => !line.Item.Contains(type.Name, StringComparison.Ordinal));
            if (lines.Count > 1)
            {
                // The line that makes one actor's Props often names the classes of others, to look them up.
                lines.RemoveAll(line => !Regex.IsMatch(line.Item, $@"{name}(<|\(.*\bnew\s+)([\w.]+\.)?{Regex.Escape(type.Name)}\b"));
            }
        }

        return new(file, lines is [var only] ? only.Index + 1 : statement.StartLine);
    }

    private string[] Read(string file)
    {
        const int maxBytes = 1 << 20;
        if (!_files.TryGetValue(file, out var lines))
        {
            try
            {
                lines = new FileInfo(file) is { Exists: true, Length: > 0 and <= maxBytes } ? File.ReadAllLines(file) : [];
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
            {
                lines = []; // it was compiled elsewhere
            }

            _files[file] = lines;
        }

        return lines;
    }
}
