using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// The masker. Each thing that a program is given is a <see cref="SecretSource"/>, which finds its secrets by its structure. Where those
/// things leave the machine, as in a link or a spec, <see cref="MaskedSources"/> puts stand-ins into them. What the program prints has no
/// structure, so this class searches it for the <see cref="SecretValues"/> that were found, and for the <see cref="SecretSpellings"/> of
/// all others. Whatever writes a file that people share, or shortens a text for one, asks <see cref="OfProcess"/> first.
/// </summary>
public sealed class Secrets(IEnumerable<string> given)
{
    public const string Masked = "***";

    /// <summary>Programs read these fields of the lab's JSON, and none holds a text of the user's.</summary>
    private static readonly string[] LabsOwnFields =
        ["folder", "replay", "traceHash", "verdict", "status", "basis", "strategy", "began", "type", "process", "f", "judge"];

    private static readonly Lock Gate = new();

    private readonly SecretValues _values = new(given);

    /// <summary>Null unless this process runs a user's application. The tokens and keys of algorithms are not secrets.</summary>
    public static Secrets? OfProcess { get; private set; }

    /// <summary>Masks these values too from now on, in all that this process shares.</summary>
    public static void Keep(IEnumerable<string> values)
    {
        lock (Gate)
        {
            OfProcess = new Secrets([.. OfProcess?._values.Given ?? [], .. values]);
        }
    }

    /// <summary>The text as it may be shared.</summary>
    public static string Hide(string text) => OfProcess?.Mask(text) ?? text;

    /// <summary>For the name by which a test is found: it hides what the application was given, and leaves literals.</summary>
    public static string HideGiven(string text) => OfProcess?.MaskGiven(text) ?? text;

    /// <inheritdoc cref="MaskJson"/>
    public static string HideInJson(string json) => OfProcess?.MaskJson(json) ?? json;

    /// <summary>For what the user works with: the application's own answers, such as a session's token, stay.</summary>
    public static string HideGivenInJson(string json) => OfProcess is { _values.Given.Count: > 0 } secrets
        ? MaskStrings(json, text => IsFileName(text) ? (string)text! : secrets.MaskGiven((string)text!))
        : json;

    /// <summary>Masks first, because a cut can take away what marks a secret.</summary>
    public static string Shorten(string text, int most) => SafeText.Shorten(Hide(text), most);

    /// <summary>Masks these places of a text, which may overlap. By default, the line ends in them stay.</summary>
    public static string MaskAt(string text, IEnumerable<(int Start, int End)> places, bool keepsLines = true)
    {
        var result = new StringBuilder();
        var done = -1;
        foreach (var (start, end) in places.Order())
        {
            if (start > done)
            {
                result.Append(text.AsSpan()[Math.Max(done, 0)..start]).Append(Masked);
            }

            if (end > done)
            {
                result.Append('\n', !keepsLines ? 0 : text.AsSpan()[Math.Max(done, start)..end].Count('\n'));
                done = end;
            }
        }

        return done < 0 ? text : result.Append(text.AsSpan(done)).ToString();
    }

    /// <summary>Line ends stay, so that lines keep their numbers.</summary>
    public string Mask(string text) =>
        MaskAt(text, _values.In(text).Concat(SecretSpellings.In(text)).Concat(SecretSpellings.ConnectionsIn(text)));

    /// <inheritdoc cref="HideGiven"/>
    public string MaskGiven(string text) => MaskAt(text, _values.In(text));

    /// <summary>Masks each string of a JSON object as it reads without its escapes.</summary>
    public string MaskJson(string json) => MaskStrings(json, MaskOf);

    /// <summary>A page asks for a source by this name.</summary>
    private static bool IsFileName(JsonNode text) => text.Parent is JsonObject && text.GetPropertyName() == "file";

    private static string MaskStrings(string json, Func<JsonNode, string> mask)
    {
        var root = JsonNode.Parse(json)!;
        var changes = StringsIn(root).Select(node => (Node: node, Old: (string)node!, New: mask(node))).Where(one => one.New != one.Old)
            .ToList();
        foreach (var (node, _, masked) in changes)
        {
            node.ReplaceWith(masked);
        }

        return changes.Count == 0 ? json : root.ToJsonString();
    }

    private static IEnumerable<JsonNode> StringsIn(JsonNode? node) => node switch
    {
        JsonObject fields => fields.Where(field => !LabsOwnFields.Contains(field.Key)).SelectMany(field => StringsIn(field.Value)),
        JsonArray items => items.SelectMany(StringsIn),
        JsonValue value when value.TryGetValue<string>(out _) => [value],
        _ => [],
    };

    private string MaskOf(JsonNode text) =>
        text.Parent is JsonObject && SecretSpellings.Mentions(text.GetPropertyName()) ? Masked : Mask((string)text!);
}
