namespace ActorLab.Playground;

/// <summary>Finds the files that must be compiled again after a change. A browser compiles slowly, so the others are not.</summary>
public sealed class Dependents
{
    private static readonly string[] Declarers = ["class", "record", "struct", "interface", "enum"];

    private readonly Dictionary<string, SourceNames> _known = [];

    /// <summary>The changed files, and all that name a type of one of these, directly or through others.</summary>
    public List<string> Of(Dictionary<string, string> files, IEnumerable<string> changed)
    {
        var names = files.ToDictionary(file => file.Key, file => NamesOf(file.Key, file.Value));
        var found = changed.Where(files.ContainsKey).Distinct().ToList();
        for (var i = 0; i < found.Count; i++)
        {
            var used = names[found[i]];
            found.AddRange([.. files.Keys.Except(found).Where(path => names[path].Uses(used))]);
        }

        return found;
    }

    /// <summary>The other way round: a file, and all whose types it names, directly or through others.</summary>
    public IEnumerable<string> UsedBy(Dictionary<string, string> files, string user) =>
        files.Keys.Where(path => Of(files, [path]).Contains(user));

    /// <summary>The types that are not nested in others, whose declarations begin in the first column.</summary>
    public static List<string> TypesOf(string text) =>
    [
        .. from line in text.Split('\n')
           where line.Length > 0 && char.IsLetter(line[0])
           let name = Split(line).SkipWhile(word => !Declarers.Contains(word)).FirstOrDefault(word => !Declarers.Contains(word))
           where name is not null
           select name,
    ];

    /// <summary>A field such as <c>NodeId Coordinator</c> is named after a role, and does not use the role's type.</summary>
    private static HashSet<string> WordsOf(string text)
    {
        var words = text.Split('\n').Where(line => !line.AsSpan().TrimStart().StartsWith("//")).SelectMany(Split).ToHashSet();
        words.RemoveWhere(word => char.IsUpper(word[0])
            && (text.Contains($"(NodeId {word},", StringComparison.Ordinal)
                || text.Contains($" NodeId {word} =>", StringComparison.Ordinal)));
        return words;
    }

    private static string[] Split(string line) =>
        line.Split(" \t\r()[]{}<>,.;:?!=&|+-*/\"".ToCharArray(), StringSplitOptions.RemoveEmptyEntries);

    private SourceNames NamesOf(string path, string text)
    {
        if (!_known.TryGetValue(path, out var names) || names.Text != text)
        {
            var extensions = ExtensionClasses.In(text).Select(extension => extension.Method);
            _known[path] = names = new SourceNames(text, TypesOf(text), [.. extensions], WordsOf(text));
        }

        return names;
    }

    private sealed record SourceNames(string Text, List<string> Types, List<string> Extensions, HashSet<string> Words)
    {
        /// <summary>The callers of an extension method do not name its class. Without a dot, its name may be a message's.</summary>
        public bool Uses(SourceNames other) => Words.Overlaps(other.Types)
            || other.Extensions.Exists(method => Words.Contains(method) && Text.Contains($".{method}", StringComparison.Ordinal));
    }
}
