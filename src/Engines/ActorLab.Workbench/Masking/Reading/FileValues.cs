using System.Net;
using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>Reads the values of a file in the language that its name says, and those of a command line.</summary>
public static partial class FileValues
{
    private const RegexOptions Spaced = RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    /// <summary>Whether a file of this name has code or settings.</summary>
    public static bool CanRead(string path) => ReaderOf(path) is not null;

    public static IEnumerable<NamedValue> In(string path, TextPiece file) =>
        ReaderOf(path)?.Invoke(file) ?? [new NamedValue("", file, ValueForm.Prose), .. InLines(file)];

    /// <summary>An argument's name stands before an equals sign, or in the word before it.</summary>
    public static IEnumerable<NamedValue> InArguments(TextPiece line) => Argument().Matches(line.Text)
        .Select(match => new NamedValue(match.Groups["name"].Value, line.Slice(match.Groups["value"]), ValueForm.Quoted));

    private static Func<TextPiece, IEnumerable<NamedValue>>? ReaderOf(string path) => Path.GetExtension(path).ToLowerInvariant() switch
    {
        ".cs" or ".csx" => CSharpValues.In,
        ".json" or ".jsonc" or ".hocon" or ".conf" => HoconValues.In,
        ".config" or ".xml" or ".csproj" or ".props" or ".targets" or ".resx" => InXmlOrHocon,
        ".env" or ".ini" or ".properties" or ".toml" or ".yaml" or ".yml" => InLines,
        _ => null,
    };

    private static IEnumerable<NamedValue> InXmlOrHocon(TextPiece file) =>
        file.Text.TrimStart('\uFEFF').TrimStart().StartsWith('<') ? InXml(file) : HoconValues.In(file);

    private static IEnumerable<NamedValue> InXml(TextPiece file)
    {
        var element = "";
        foreach (Match part in XmlPart().Matches(file.Text))
        {
            var groups = part.Groups;
            if (groups["comment"].Success)
            {
                yield return new NamedValue("", file.Slice(groups["comment"]), ValueForm.Prose);
            }
            else if (groups["data"].Success || groups["text"].Success)
            {
                var text = groups["data"].Success ? file.Slice(groups["data"]) : WithoutEntities(file.Slice(groups["text"]));
                yield return new NamedValue(element, text, ValueForm.Quoted);
            }
            else if (groups["element"].Success)
            {
                // In <add key="Password" value="x" /> and <setting name="Password"><value>x, one attribute names what follows.
                var attributes = groups["name"].Captures.Select(name => name.Value).Zip(groups["value"].Captures).ToList();
                var label = attributes.Find(attribute => attribute.First is "key" or "name" or "Include").Second;
                element = label?.Value ?? (groups["element"].Value == "value" ? element : groups["element"].Value);
                foreach (var (name, value) in attributes.Where(attribute => attribute.Second != label))
                {
                    var isNamedByLabel = name is "value" or "Value" or "connectionString";
                    yield return new NamedValue(isNamedByLabel ? element : name, WithoutEntities(file.Slice(value)), ValueForm.Quoted);
                }
            }
        }
    }

    private static TextPiece WithoutEntities(TextPiece text) => text.Replace(Entity(), entity => WebUtility.HtmlDecode(entity.Value));

    private static IEnumerable<NamedValue> InLines(TextPiece file) =>
        from line in Line().Matches(file.Text)
        let groups = line.Groups
        let form = groups["quote"].Success ? ValueForm.Quoted : groups["name"].Success ? ValueForm.Bare : ValueForm.Prose
        select new NamedValue(groups["name"].Value, file.Slice(groups["value"]), form);

    [GeneratedRegex(
        """
        <!-- (?<comment>(?s:.*?)) (--> | \z)
        | <!\[CDATA\[ (?<data>(?s:.*?)) (\]\]> | \z)
        | < (?<element>[\w:.-]+) (\s+ (?<name>[\w:.-]+) \s*=\s* ("(?<value>[^"]*)" | '(?<value>[^']*)'))* \s* /?>
        | <[^<>]*>
        | (?<text>[^<\s] ([^<]*[^<\s])?)
        """,
        Spaced)]
    private static partial Regex XmlPart();

    [GeneratedRegex(@"&\#?\w+;")]
    private static partial Regex Entity();

    [GeneratedRegex(
        """
        ^[\ \t]* (export\ +|-\ +)? (?<name>[\w.:-]{1,200}) [\ \t]* (= | :\ ) [\ \t]*
            ((?<quote>["']) (?<value>((?!\k<quote>).)*) \k<quote> | (?<value>\S(.*\S)?))
        | (?<value>\S.*)
        """,
        Spaced | RegexOptions.Multiline)]
    private static partial Regex Line();

    [GeneratedRegex(
        """
        (?<!\S) ((--?|/)? (?<name>[\w:.-]+) = | (--?|/) (?<name>[\w:.-]+) \s+ (?!-))?
        ("(?<value>(\\"|[^"])*)" | '(?<value>[^']*)' | (?<value>\S+))
        """,
        Spaced)]
    private static partial Regex Argument();
}
