using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>
/// Joins files of <c>src/Browser/Web</c> into one script or one style sheet: a saved page can import nothing, and a served page starts
/// sooner.
/// It reads only what that folder uses: named imports on one line, exported declarations, no cycles, and no string that spans lines.
/// What a script loads with <c>import()</c> becomes a chunk: a file of its own, which cannot load further chunks.
/// </summary>
/// <param name="read">Gives a file by its path in that folder, such as <c>base/dom.js</c>.</param>
public sealed partial class WebBundler(Func<string, string> read)
{
    private const string Start = "\"use strict\";\nconst modules = {};\n";

    /// <summary>The page that loads <c>app.js</c> and <c>app.css</c> from a root, under a content security policy.</summary>
    public string Page(string title, string root, string policy) =>
        new StringBuilder(read("index.html")).Replace("{title}", title).Replace("{root}", root).Replace("{policy}", policy).ToString();

    public string Style(string entry) =>
        string.Concat(InOrder(entry).Select(file => BlanksInStyle().Replace(Import().Replace(file.Value, ""), "")));

    public string Script(string entry)
    {
        var script = new StringBuilder(Start);
        var chunks = Chunks(entry);
        foreach (var (path, text) in InOrder(entry))
        {
            var body = LateImport().Replace(text, call => LoaderOf(TargetOf(path, call), chunks[TargetOf(path, call)]));
            script.Append(Definition(path, "=", body));
        }

        return script.ToString();
    }

    /// <summary>A script that has no chunks: it already holds what it would load on demand.</summary>
    public string WholeScript(string entry)
    {
        var files = TargetsIn(InOrder(entry)).Append(entry).SelectMany(InOrder).DistinctBy(file => file.Key);
        return Start + string.Concat(files.Select(file => Definition(
            file.Key, "=", LateImport().Replace(file.Value, call => $"Promise.resolve(modules[\"{TargetOf(file.Key, call)}\"])"))));
    }

    /// <summary>
    /// By their paths from the script's folder, the files that it loads on demand. Each has the modules that the script lacks.
    /// A module that is in several chunks runs once.
    /// </summary>
    public Dictionary<string, string> Chunks(string entry)
    {
        var loaded = InOrder(entry);
        return TargetsIn(loaded).ToDictionary(target => target, target =>
        {
            var missing = InOrder(target).Where(file => !loaded.ContainsKey(file.Key));
            var body = string.Concat(missing.Select(file => Definition(file.Key, "??=", file.Value)));
            return LateImport().IsMatch(body)
                ? throw new InvalidOperationException($"{target} is loaded on demand, so its modules cannot use import().")
                : $"export default modules => {{\n{body}return modules[\"{target}\"];\n}};\n";
        });
    }

    private static IEnumerable<string> TargetsIn(OrderedDictionary<string, string> files) =>
        files.SelectMany(file => LateImport().Matches(file.Value).Select(call => TargetOf(file.Key, call))).Distinct();

    /// <summary>The hash keeps a cache from giving an old chunk to a new script.</summary>
    private static string LoaderOf(string path, string chunk) =>
        $"import(\"./{path}?{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(chunk)))[..12]}\")"
        + ".then(chunk => chunk.default(modules), "
        + $"() => Promise.reject(new Error(\"The page could not load {path}: check the connection, and reload.\")))";

    /// <summary>Each module gets a scope of its own.</summary>
    private static string Definition(string path, string assignment, string text)
    {
        var body = Import().Replace(text, line => $"const {{{line.Groups["names"]}}} = modules[\"{TargetOf(path, line)}\"];\n");
        var exports = string.Join(", ", Export().Matches(body).Select(export => export.Groups["name"]));
        return $"modules[\"{path}\"] {assignment} (() => {{\n{Export().Replace(body, "")}\nreturn {{{exports}}};\n}})();\n";
    }

    private static string TargetOf(string importer, Match import) =>
        (import.Groups["up"].Success ? "" : importer[..(importer.IndexOf('/') + 1)]) + import.Groups["path"];

    /// <summary>By their paths, the texts without comments and empty lines, each after those that it imports.</summary>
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

    /// <summary>A JSDoc type looks the same, but is followed by a dot and a capital.</summary>
    [GeneratedRegex("""\bimport\("(?<up>\.)?\./(?<path>[^"]+)"\)(?!\.[A-Z])""")]
    private static partial Regex LateImport();

    [GeneratedRegex(@"^export (?=(const|class|(async )?function\*?) (?<name>\w+))", RegexOptions.Multiline)]
    private static partial Regex Export();

    [GeneratedRegex(@"^ *(\n|//[^\n]*\n|/\*((?!\*/).)*\*/\n)?", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex IndentOrCommentLines();

    /// <summary>Blanks and last semicolons, which mean nothing. No string in the style sheets has any of these signs.</summary>
    [GeneratedRegex(@"(?<=[:;,{}>])\s+|\s+(?=[{}>])|;(?=\s*\})")]
    private static partial Regex BlanksInStyle();
}
