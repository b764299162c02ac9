using System.Text.RegularExpressions;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>
/// Masks what must not be copied into a description. It suspects more than a report does, because a description is committed, and a wrong
/// guess is listed and easy to undo.
/// </summary>
internal sealed partial class DraftSecrets
{
    /// <summary>A shorter secret may be part of another value by chance.</summary>
    private const int MinLettersInside = 8;

    /// <summary>A secret under one name is one under any. A plain word is left out, since it may name a user or a database too.</summary>
    private readonly List<string> _known;

    public DraftSecrets(Composition composition, AppRequest given)
    {
        var requests = composition.Programs
            .Select(program => new AppRequest([]) { Environment = program.Variables, Arguments = program.Arguments })
            .Append(given).ToList();
        var ofPairs = requests.SelectMany(request => request.Environment).Where(variable => !NameOfLabel().IsMatch(variable.Key))
            .SelectMany(variable => PasswordAfterUser().Matches(variable.Value)).Select(match => match.Value);
        _known =
        [
            .. requests.SelectMany(request => GivenSecrets.Of(request)).Concat(composition.Secrets).Concat(ofPairs)
                .Where(secret => !PlainWords().IsMatch(secret)).Distinct().OrderByDescending(secret => secret.Length),
        ];
    }

    public string Mask(string name, string value) => MaskFurther(
        name,
        GivenSecrets.Without(new AppRequest([]) { Environment = new Dictionary<string, string> { [name] = value } }).Environment[name]);

    public IEnumerable<string> Mask(IReadOnlyList<string> arguments) =>
        GivenSecrets.Without(new AppRequest([]) { Arguments = arguments }).Arguments.Zip(arguments.Prepend(""), MaskArgument);

    [GeneratedRegex(@"^([A-Z]?[a-z]{0,13}([-_.][a-z]{1,13})?|[\d\W]*)\z")]
    private static partial Regex PlainWords();

    /// <summary>Such as <c>ann:BlueKettleRiver</c>, alone or in a list.</summary>
    [GeneratedRegex(
        @"(?<=(^|[,;] ?)(?!(tcp|urn|file|env):)\w[\w.@-]*:)(?!(latest|alpine|stable)\b)\p{L}[^\s/:,;=@.]{5,}(?=[,;]|\z)")]
    private static partial Regex PasswordAfterUser();

    /// <summary>The names of values that have a colon for another reason.</summary>
    [GeneratedRegex(
        "((?<![a-z])|(?-i:(?<=[a-z])(?=[A-Z])))"
        + "(image|tag|label|prefix|scope|section|channel|topic|queue|stream|namespace|pattern|format|role|model|instance)"
        + @"(_?name)?s?[_\d]*$",
        RegexOptions.IgnoreCase)]
    private static partial Regex NameOfLabel();

    private string MaskArgument(string word, string before) => word.Split('=', 2) is [var name, var value] && !_known.Contains(word)
        ? $"{name}={MaskFurther(name, value)}"
        : MaskFurther(before, word);

    private string MaskFurther(string name, string value)
    {
        var masked = _known.Where(secret => secret == value || secret.Length >= MinLettersInside)
            .Aggregate(value, (text, secret) => text.Replace(secret, Secrets.Masked, StringComparison.Ordinal));
        return NameOfLabel().IsMatch(name) ? masked : PasswordAfterUser().Replace(masked, Secrets.Masked);
    }
}
