using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>A secret, and where it stands.</summary>
/// <param name="Name">That of its setting, variable or prompt; empty if it was recognised by its looks.</param>
/// <param name="Piece">Its value.</param>
/// <param name="IsBare">Whether only a word or a number can take its place.</param>
public sealed record FoundSecret(string Name, TextPiece Piece, bool IsBare);

/// <summary>
/// Something that a program is given, read by its structure. Values nest: a C# string may hold HOCON, and a value of that a connection
/// string. Each level is read in its own language, and <see cref="SecretParts"/> decides on the innermost.
/// </summary>
public sealed partial class SecretSource
{
    private const int MaxDepth = 3;

    /// <summary>The literal text beside the code of an interpolated string is a secret only from this length on.</summary>
    private const int MinBesideHole = 6;

    private SecretSource(string place, string text) => (Place, Text) = (place, text);

    /// <summary>For a reader: a path, or words such as "typed input".</summary>
    public string Place { get; }

    public string Text { get; }

    public bool IsTyped { get; private init; }

    /// <summary>All its values and comments, in which a secret from elsewhere may stand again.</summary>
    public List<NamedValue> Values { get; } = [];

    /// <summary>They may overlap.</summary>
    public List<FoundSecret> Found { get; } = [];

    /// <param name="path">Its ending says which language it has.</param>
    /// <param name="text">Its content.</param>
    /// <param name="place">What to call it, if not by its path.</param>
    public static SecretSource File(string path, string text, string? place = null)
    {
        var source = new SecretSource(place ?? path, text);
        var areUserSecrets = Path.GetFileName(path).Equals("secrets.json", StringComparison.OrdinalIgnoreCase);
        foreach (var value in FileValues.In(path, new TextPiece(text)))
        {
            source.Read(areUserSecrets && value.Name.Length > 0 ? value with { Name = $"{value.Name} (user secret)" } : value, 0);
        }

        return source;
    }

    /// <summary>A variable, a setting, or a word of a command.</summary>
    public static SecretSource Value(string place, string name, string text)
    {
        var source = new SecretSource(place, text);
        source.Read(new NamedValue(name, new TextPiece(text), ValueForm.Quoted), 0);
        return source;
    }

    /// <summary>One for each argument of a program. Its name stands before an equals sign, or in the word before it.</summary>
    public static List<SecretSource> Arguments(IReadOnlyList<string> words) => [.. words.Zip(words.Prepend(""), Argument)];

    /// <summary>A line that was typed at a program's console.</summary>
    /// <param name="text">The line.</param>
    /// <param name="isAskedAsSecret">Whether the program has asked for a password or the like.</param>
    public static SecretSource Typed(string text, bool isAskedAsSecret)
    {
        var source = new SecretSource("typed input", text) { IsTyped = true };
        var line = new TextPiece(text);
        source.Read(new NamedValue("", line, ValueForm.Quoted), 0);
        var parts = isAskedAsSecret ? [line] : TypedPassword().Matches(text).Select(match => line.Slice(match.Groups["value"]));
        source.Found.AddRange(parts.Where(part => !SecretParts.HasNoSecret(part.Text))
            .Select(part => new FoundSecret("password", part, IsBare: false)));
        return source;
    }

    private static SecretSource Argument(string word, string before)
    {
        var source = new SecretSource("the arguments", word);
        var whole = new TextPiece(word);
        var name = before is ['-' or '/', ..] && !before.Contains('=') && !word.StartsWith('-') ? before : "";
        var hasOwnName = SecretNames.Of(name) == Secrecy.None && NamedArgument().IsMatch(word);
        var equals = word.IndexOf('=');
        var value = hasOwnName ? whole.Slice(equals + 1, word.Length) : whole;
        source.Read(new NamedValue(hasOwnName ? word[..equals] : name, value, ValueForm.Quoted), 0);
        return source;
    }

    [GeneratedRegex(@"^(-[\w:.-]+=|/?[\w:.-]+=[^;=][^;]*\z)")]
    private static partial Regex NamedArgument();

    [GeneratedRegex(@"(^|\s)--[a-zA-Z]")]
    private static partial Regex Switch();

    /// <summary>A key at the start of a line, and then a section or a value. A key with blanks would be a sentence.</summary>
    [GeneratedRegex(
        """(^|[{,])[ \t]*("[^"\n]+"|[\w.-]+)\s*(=|\{|:\s*["{\[]|(?<=["]|\.[\w-]+\s*):(?!//)\s*\S|:\s+\S+\s*(\}|\n))""",
        RegexOptions.Multiline)]
    private static partial Regex Settings();

    [GeneratedRegex(@"^\{?[\da-fA-F]{8}(-[\da-fA-F]{4}){3}-[\da-fA-F]{12}\}?\z")]
    private static partial Regex Identifier();

    [GeneratedRegex(
        """
        ^\s*/?(log-?[io]n|sign-?in|auth(enticate)?|register|connect)\s+ \S+\s+ (?<value>\S+)   # login ann x
        | \b(passw(or)?d|secret|pin|api-?key)\s+ (?<value>\S+)\s*$                            # set password x
        | (?<!\S) (?=\S*\d) (?=\S*\p{Ll}) ((?=\S*\p{Lu})(?<value>[^\s/]{12,}) | (?=\S*[!$%&*\#])(?<value>[^\s/]{8,})) (?!\S)
        """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex TypedPassword();

    private void Read(NamedValue value, int depth)
    {
        var (name, piece, form) = value;
        var text = piece.Text;
        Values.Add(value);
        if (form == ValueForm.Prose)
        {
            Add(value, SecretParts.InProse(text));
            return;
        }

        // In code, "Db:Password" is the name of a setting. A GUID is an identifier unless its name says otherwise.
        var isName = form == ValueForm.Literal && text.Contains(':') && SecretParts.IsPlain(text);
        var byLooksToo = !isName && !Identifier().IsMatch(text);
        var isWhole = SecretNames.Of(name) >= Secrecy.Key;
        if (isWhole || depth == MaxDepth || form == ValueForm.Bare || SecretParts.IsConnection(text))
        {
            Add(value, SecretParts.In(name, text, byLooksToo));
        }
        else if (name.EndsWith("commandLineArgs", StringComparison.Ordinal) || (Switch().IsMatch(text) && !text.Contains('\n')))
        {
            ReadAll(FileValues.InArguments(piece));
        }
        else if (Settings().IsMatch(text))
        {
            ReadAll(HoconValues.In(piece));
            Add(value with { Name = "" }, SecretSpellings.WellKnownIn(text));
        }
        else
        {
            Add(value, SecretParts.In(name, text, byLooksToo));
        }

        void ReadAll(IEnumerable<NamedValue> inner)
        {
            foreach (var one in inner)
            {
                Read(one, depth + 1);
            }
        }
    }

    private void Add(NamedValue value, IEnumerable<(int Start, int End)> places)
    {
        foreach (var place in places)
        {
            var start = place.Start;
            var parts = value.Piece.Text[start..place.End].Split(TextPiece.Hole);
            foreach (var part in parts)
            {
                if (parts.Length == 1 || (part.Length >= MinBesideHole && !SecretParts.IsPlain(part)))
                {
                    // After a blank in a string, it may be the value of a line of HOCON.
                    var isBare = value.Form == ValueForm.Bare || (start > 0 && value.Piece.Text[start - 1] is ' ' or '\t');
                    Found.Add(new FoundSecret(value.Name, value.Piece.Slice(start, start + part.Length), isBare));
                }

                start += part.Length + 1;
            }
        }
    }
}
