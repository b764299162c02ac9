using System.Net;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// Finds known secrets in a text, in their usual encodings. It finds their pieces too, because a logger, a test framework or the agent may
/// have cut or wrapped the text before the lab has it.
/// </summary>
internal sealed partial class SecretValues
{
    /// <summary>A shorter value would mask ordinary words and numbers too. After its name it is still masked.</summary>
    private const int MinLetters = 6;

    /// <summary>From this length on, a value that is no word, such as a PIN, is masked where it stands alone.</summary>
    private const int MinLettersAlone = 4;

    private const int PieceLetters = 8, MinLettersBeforeCut = 3;

    /// <summary>The passwords of tutorials are words of the lab's own sentences, so they are masked only after their name.</summary>
    private static readonly string[] Usual = ["postgres", "password", "secret", "example", "default", "rabbitmq", "localhost", "cluster"];

    private readonly List<string> _short;
    private readonly HashSet<string> _forms;
    private readonly HashSet<string>.AlternateLookup<ReadOnlySpan<char>> _pieces;

    public SecretValues(IEnumerable<string> given)
    {
        Given = [.. given.Distinct()];
        _short = [.. Given.Where(value => value.Length is >= MinLettersAlone and < MinLetters && !value.All(char.IsLetter))];
        _forms =
        [
            .. Given.Where(value => value.Length >= MinLetters && !IsUsual(value))
                .SelectMany(FormsOf).Where(form => form.Length >= MinLetters),
        ];
        var pieces = from form in _forms
                     from start in Enumerable.Range(0, Math.Max(0, form.Length - PieceLetters + 1))
                     select form.Substring(start, PieceLetters);
        _pieces = pieces.ToHashSet(StringComparer.Ordinal).GetAlternateLookup<ReadOnlySpan<char>>();
    }

    public IReadOnlyList<string> Given { get; }

    public static bool IsUsual(string value) => Usual.Contains(value, StringComparer.OrdinalIgnoreCase);

    /// <returns>Places that may overlap, in any order.</returns>
    public IEnumerable<(int Start, int End)> In(string text) => _forms.Count + _short.Count == 0 ? [] :
    [
        .. WholeIn(text, _forms),
        .. WholeIn(text, _short).Where(place => IsAlone(text, place.Start, place.End)),
        .. BeforeCutsIn(text),
        .. PiecesIn(text).Where(one => !OneWord().IsMatch(text[one.Start..one.End])),
    ];

    /// <summary>Whether a part of a text is no part of a longer word or number.</summary>
    public static bool IsAlone(string text, int start, int end) =>
        (start == 0 || !char.IsLetterOrDigit(text[start - 1])) && (end == text.Length || !char.IsLetterOrDigit(text[end]));

    private static IEnumerable<string> FormsOf(string value)
    {
        var bytes = Encoding.UTF8.GetBytes(value);
        string[] base64 = [Convert.ToBase64String(bytes), .. Enumerable.Range(0, 3).Select(skipped => InsideBase64(bytes[skipped..]))];
        return
        [
            value, value.ToUpperInvariant(), value.ToLowerInvariant(), value.ReplaceLineEndings(" "),
            .. value.Split(['\r', '\n'], StringSplitOptions.TrimEntries), SafeText.Escape(value),
            JsonSerializer.Serialize(value)[1..^1], SafeText.Escape(value.Replace(@"\", @"\\").Replace("\"", "\\\"")),
            value.Replace("'", "''"), value.Replace("'", @"'\''"), WebUtility.HtmlEncode(value),
            Uri.EscapeDataString(value), WebUtility.UrlEncode(value), Uri.UnescapeDataString(value),
            Convert.ToHexString(bytes), Convert.ToHexStringLower(bytes),
            .. base64, .. base64.Select(text => text.Replace('+', '-').Replace('/', '_')),
        ];
    }

    /// <summary>The letters that stay the same whatever follows these bytes.</summary>
    private static string InsideBase64(byte[] bytes) => Convert.ToBase64String(bytes)[..(bytes.Length * 8 / 6)];

    /// <summary>Such as the "postgres" of "postgres123".</summary>
    [GeneratedRegex(@"^[\W_]?[A-Z]?[a-z]{6,11}[\W_]?\z")]
    private static partial Regex OneWord();

    [GeneratedRegex(@"(?<=\S)""?(\.\.\.|…|···)")]
    private static partial Regex Cut();

    private static IEnumerable<(int Start, int End)> WholeIn(string text, IEnumerable<string> forms)
    {
        foreach (var form in forms)
        {
            for (var from = 0; text.IndexOf(form, from, StringComparison.Ordinal) is >= 0 and var start; from = start + form.Length)
            {
                yield return (start, start + form.Length);
            }
        }
    }

    private IEnumerable<(int Start, int End)> BeforeCutsIn(string text) =>
        from cut in Cut().Matches(text)
        from length in Enumerable.Range(MinLettersBeforeCut, 2 * PieceLetters)
        where length <= cut.Index && _forms.Any(form => form.AsSpan().StartsWith(text.AsSpan(cut.Index - length, length)))
        select (cut.Index - length, cut.Index);

    private List<(int Start, int End)> PiecesIn(string text)
    {
        var found = new List<(int Start, int End)>();
        for (var start = 0; start + PieceLetters <= text.Length; start++)
        {
            var piece = text.AsSpan(start, PieceLetters);
            if (!_pieces.Contains(piece) || piece.Trim().Length < PieceLetters)
            {
                continue;
            }

            if (found is [.., var last] && last.End >= start)
            {
                found[^1] = (last.Start, start + PieceLetters);
            }
            else
            {
                found.Add((start, start + PieceLetters));
            }
        }

        return found;
    }
}
