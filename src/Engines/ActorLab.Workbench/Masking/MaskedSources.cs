using System.Text;
using System.Text.RegularExpressions;

namespace ActorLab.Workbench;

/// <summary>One secret, wherever it stands.</summary>
/// <param name="Name">That of its first setting or variable; empty if it has none.</param>
/// <param name="Value">As the program reads it.</param>
/// <param name="StandIn">What takes its place.</param>
/// <param name="Places">They may overlap.</param>
public sealed record MaskedValue(string Name, string Value, string StandIn, List<(SecretSource Source, int Start, int End)> Places);

/// <summary>
/// Masks all that a program is given, so that it still parses and runs. A secret has the same stand-in in every place, and no two have the
/// same. So a typed password still equals the one in the settings, and a wrong one still does not.
/// </summary>
public sealed partial class MaskedSources
{
    private const int MinLettersOfCopy = 5;

    /// <summary>A shorter word may as well be the name of an actor or a key.</summary>
    private const int MinLettersOfCopiedWord = 8;

    /// <param name="sources">All of them, because a secret of one may stand in another under a harmless name.</param>
    /// <param name="needsWords">Whether each stand-in must be a word that can be searched for.</param>
    /// <param name="harmless">Values that are public anyway.</param>
    public MaskedSources(IReadOnlyList<SecretSource> sources, bool needsWords = false, IEnumerable<string>? harmless = null)
    {
        var known = harmless?.ToHashSet() ?? [];
        var found = sources.SelectMany(source => Outermost(source.Found).Select(secret => (Source: source, Secret: secret)));
        foreach (var same in found.GroupBy(one => one.Secret.Piece.Text).Where(same => !known.Contains(same.Key)))
        {
            var places = same.Select(one => (one.Source, one.Secret.Piece.Start, one.Secret.Piece.End)).ToList();
            var isCopied = same.Any(one => one.Source.IsTyped || one.Source.Text.Contains("${", StringComparison.Ordinal));
            var copies = CopiesOf(same.Key, sources, isCopied).Except(places).ToList();
            var needsWord = needsWords || copies.Count > 0 || same.Any(one => one.Secret.IsBare);
            var name = same.Select(one => one.Secret.Name).FirstOrDefault(own => own.Length > 0) ?? "";
            Values.Add(new MaskedValue(name, same.Key, StandInFor(same.Key, Values.Count + 1, needsWord), [.. places, .. copies]));
        }
    }

    public List<MaskedValue> Values { get; } = [];

    /// <summary>The text of a source, with a stand-in for each secret.</summary>
    /// <param name="source">One of those that this was made of.</param>
    /// <param name="replacementOf">Gives null for a value that stays. By default, each gets its stand-in.</param>
    public string Mask(SecretSource source, Func<MaskedValue, string?>? replacementOf = null)
    {
        var changes = from value in Values
                      from place in value.Places
                      where place.Source == source
                      let replacement = replacementOf is null ? value.StandIn : replacementOf(value)
                      where replacement is not null
                      orderby place.Start, place.End descending
                      select (place.Start, place.End, replacement);
        var result = new StringBuilder();
        var done = 0;
        foreach (var (start, end, replacement) in changes)
        {
            if (start >= done)
            {
                result.Append(source.Text, done, start - done).Append(replacement);
            }

            done = Math.Max(done, end);
        }

        return result.Append(source.Text.AsSpan(done)).ToString();
    }

    private static IEnumerable<FoundSecret> Outermost(List<FoundSecret> found)
    {
        var done = 0;
        foreach (var secret in found.OrderBy(one => one.Piece.Start).ThenByDescending(one => one.Piece.End))
        {
            if (secret.Piece.End > done)
            {
                done = secret.Piece.End;
                yield return secret;
            }
        }
    }

    /// <param name="secret">Its value.</param>
    /// <param name="sources">Where to look.</param>
    /// <param name="isCopied">Whether even a short word is likely to stand elsewhere: it was typed, or its file has substitutions.</param>
    private static IEnumerable<(SecretSource Source, int Start, int End)> CopiesOf(
        string secret, IReadOnlyList<SecretSource> sources, bool isCopied)
    {
        var isDistinctive = secret.Length >= (secret.All(char.IsLower) ? MinLettersOfCopiedWord : MinLettersOfCopy)
            && !SecretValues.IsUsual(secret);
        foreach (var source in sources)
        {
            foreach (var (_, piece, _) in source.Values)
            {
                var mayHaveIt = isDistinctive || (piece.Text == secret && (isCopied || source.IsTyped));
                for (var at = -1; mayHaveIt && (at = piece.Text.IndexOf(secret, at + 1, StringComparison.Ordinal)) >= 0;)
                {
                    var end = at + secret.Length;
                    if (secret.Length >= MinLettersOfCopiedWord || SecretValues.IsAlone(piece.Text, at, end))
                    {
                        var copy = piece.Slice(at, end);
                        yield return (source, copy.Start, copy.End);
                    }
                }
            }
        }
    }

    /// <summary>A program may parse its secret, so a number, a GUID, a URL and a key in hex or Base64 keep their form.</summary>
    private static string StandInFor(string secret, int number, bool needsWord)
    {
        if (secret.All(char.IsAsciiDigit))
        {
            return "1" + $"{number}".PadLeft(secret.Length - 1, '0');
        }

        if (Guid.TryParseExact(secret, "D", out _))
        {
            return $"00000000-0000-0000-0000-{number:d12}";
        }

        if (Hex().IsMatch(secret))
        {
            return $"{number}".PadLeft(secret.Length, '0');
        }

        if (secret.Length % 4 == 0 && Base64().Match(secret) is { Success: true } key)
        {
            return $"masked{number}".PadRight(key.Groups["digits"].Length, 'A').PadRight(secret.Length, '=');
        }

        if (Scheme().Match(secret) is { Success: true } scheme)
        {
            return $"{scheme.Value}masked-{number}.invalid/";
        }

        return needsWord ? $"masked-{number}" : number == 1 ? Secrets.Masked : $"{Secrets.Masked}{number}";
    }

    [GeneratedRegex(@"^([\da-fA-F]{2}){8,}\z")]
    private static partial Regex Hex();

    [GeneratedRegex(@"^((?<digits>[A-Za-z\d+/]{10,})==?|(?<digits>[A-Za-z\d+/]{24,}))\z")]
    private static partial Regex Base64();

    [GeneratedRegex("^[a-z][a-z.+]*://")]
    private static partial Regex Scheme();
}
