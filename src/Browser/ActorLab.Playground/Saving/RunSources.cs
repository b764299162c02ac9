using System.Text.RegularExpressions;

namespace ActorLab.Playground;

/// <summary>Collects all that a reader has given to a run, for the masker: files, settings, commands and typed lines.</summary>
public sealed partial class RunSources
{
    private readonly IReadOnlyDictionary<string, bool> _typed;
    private readonly Dictionary<string, SecretSource> _lines = [];

    /// <param name="files">By path.</param>
    /// <param name="typed">The lines that the program has read, each with whether it had asked for a secret.</param>
    public RunSources(Dictionary<string, string> files, IReadOnlyDictionary<string, bool>? typed = null)
    {
        _typed = typed ?? new Dictionary<string, bool>();
        Files = files.ToDictionary(file => file.Key, file => Add(SecretSource.File(file.Key, file.Value)));
    }

    public List<SecretSource> All { get; } = [];

    public Dictionary<string, SecretSource> Files { get; }

    private IEnumerable<SecretSource> Code => Files.Where(file => ProjectFile.IsSource(file.Key)).Select(file => file.Value);

    /// <summary>The files, with a stand-in for each secret that the lab's originals do not have too.</summary>
    public static Dictionary<string, string> Masked(Dictionary<string, string> files, Dictionary<string, string>? originals = null)
    {
        var sources = new RunSources(files);
        var masked = new MaskedSources(sources.All, harmless: ValuesIn(originals ?? []));
        return sources.Files.ToDictionary(file => file.Key, file => masked.Mask(file.Value));
    }

    /// <summary>What looks like a secret in these files.</summary>
    public static IEnumerable<string> ValuesIn(Dictionary<string, string> files) =>
        new RunSources(files).All.SelectMany(source => source.Found).Select(secret => secret.Piece.Text);

    public SecretSource Add(SecretSource source)
    {
        All.Add(source);
        return source;
    }

    public SecretSource AddTyped(string line) =>
        _lines.GetValueOrDefault(line) ?? (_lines[line] = Add(SecretSource.Typed(line, IsAskedAsSecret(line))));

    /// <returns>The words of a command that are values, each with its place in the line.</returns>
    public List<(SecretSource Source, int Start, int End)> AddCommand(string line)
    {
        var words = CommandLine.SplitKeeping(line, out _).SkipWhile(word => word.Text == "pbm").ToList();
        var isInput = words is [("program", _, _), ("input", _, _), ..];
        var values = new List<(SecretSource, int, int)>();
        foreach (var ((text, start, end), before) in words.Skip(2).Zip(words.Skip(1).Select(word => word.Text)))
        {
            if (!isInput)
            {
                var name = before.StartsWith('-') || SecretNames.Of(before) == Secrecy.Password ? before : "";
                values.Add((Add(SecretSource.Value("a command", name, text)), start, end));
            }
            else if (before != "--node" && !text.StartsWith("--node", StringComparison.Ordinal))
            {
                values.Add((AddTyped(text), start, end));
            }
        }

        return values;
    }

    [GeneratedRegex(@"\b(?<name>\w+)\s*=[^;=]{0,40}\bReadLine")]
    private static partial Regex ReadInto();

    /// <summary>Where no prompt tells, the code does: it reads into a variable such as <c>password</c>, or has such a prompt.</summary>
    private bool IsAskedAsSecret(string line)
    {
        var readsSecret = Code.SelectMany(file => ReadInto().Matches(file.Text))
            .Any(read => SecretNames.Of(read.Groups["name"].Value) >= Secrecy.Key);
        if (_typed.TryGetValue(line, out var isAsked))
        {
            return isAsked || (readsSecret && !_typed.Values.Contains(true));
        }

        return readsSecret
            || Code.SelectMany(file => file.Values)
                .Any(value => value.Form == ValueForm.Literal && SecretNames.IsAskedBy(value.Piece.Text));
    }
}
