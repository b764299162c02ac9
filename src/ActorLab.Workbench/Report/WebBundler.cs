using System.Text;
using System.Text.RegularExpressions;

namespace ActorLab.Lab;

/// <summary>
/// Joins files of <c>src/Web</c> into one script or one style sheet: a saved page can import nothing, and a served page starts sooner.
/// It reads only what that folder uses: named imports on one line, exported declarations, no cycles, and no string that spans lines.
/// </summary>
/// <param name="read">Gives a file by its path in that folder, such as <c>base/dom.js</c>.</param>
internal sealed partial class WebBundler(Func<string, string> read)
{
    /// <summary>The page that loads <c>app.js</c> and <c>app.css</c> from a root, under a content security policy.</summary>
    public string Page(string title, string root, string policy) =>
        new StringBuilder(read("index.html")).Replace("{title}", title).Replace("{root}", root).Replace("{policy}", policy).ToString();

    public string Style(string entry) => string.Concat(InOrder(entry).Select(file => Import().Replace(file.Value, "")));

    /// <summary>Each module gets a scope of its own.</summary>
    public string Script(string entry)
    {
        var script = new StringBuilder("\"use strict\";\nconst modules = {};\n");
        foreach (var (path, text) in InOrder(entry))
        {
            var body = Import().Replace(text, line => $"const {{{line.Groups["names"]}}} = modules[\"{TargetOf(path, line)}\"];\n");
            var exports = string.Join(", ", Export().Matches(body).Select(export => export.Groups["name"]));
            script.AppendJoin('\n', $"modules[\"{path}\"] = (() => {{", Export().Replace(body, ""), $"return {{{exports}}};", "})();\n");
        }

        return script.ToString();
    }

    private static string TargetOf(string importer, Match import) =>
        (import.Groups["up"].Success ? "" : importer[..(importer.IndexOf('/') + 1)]) + import.Groups["path"];

    /// <summary>By their paths, the texts without comments, each after those that it imports.</summary>
    private OrderedDictionary<string, string> InOrder(string entry)
    {
        var files = new OrderedDictionary<string, string>();
        var begun = new HashSet<string>();
        Add(entry);
        return files;

        void Add(string path)
        {
            if (files.ContainsKey(path))
            {
                return;
            }

            if (!begun.Add(path))
            {
                throw new InvalidOperationException($"{path} is part of a cycle of imports.");
            }

            var text = IndentOrCommentLines().Replace(read(path).ReplaceLineEndings("\n"), "");
            foreach (Match import in Import().Matches(text))
            {
                Add(TargetOf(path, import));
            }

            files.Add(path, text);
        }
    }

    [GeneratedRegex("""^@?import (\{(?<names>.*)\} from )?"(?<up>\.)?\./(?<path>.+)";\n""", RegexOptions.Multiline)]
    private static partial Regex Import();

    [GeneratedRegex(@"^export (?=(const|class|(async )?function\*?) (?<name>\w+))", RegexOptions.Multiline)]
    private static partial Regex Export();

    [GeneratedRegex(@"^ *(//[^\n]*\n|/\*((?!\*/).)*\*/\n)?", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex IndentOrCommentLines();
}
