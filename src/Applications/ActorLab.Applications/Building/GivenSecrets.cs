using System.Collections;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Finds the secrets among all that an application is given.</summary>
internal static class GivenSecrets
{
    /// <summary>Those of its command line.</summary>
    public static IEnumerable<string> Of(AppRequest request) => In(request.Environment.Concat(request.Settings), request.Arguments);

    /// <summary>Those of its command line, its description, its settings files, and the environment that it inherits.</summary>
    public static IEnumerable<string> Of(Application application)
    {
        var programs = application.Nodes.Concat(application.Older?.Nodes ?? []).ToList();
        var inherited = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Select(one => KeyValuePair.Create($"{one.Key}", $"{one.Value}"));
        var ofFiles = programs.Select(program => program.Path).Distinct().SelectMany(AppSettings.Beside).SelectMany(file => file.Values);
        return
        [
            .. Of(application.Request),
            .. programs.SelectMany(program => In(program.Environment, program.Arguments)),
            .. inherited.Concat(ofFiles).SelectMany(one => SecretSpellings.PartsOf(one.Key, one.Value, byLooksToo: false)),
        ];
    }

    /// <summary>The same request with <see cref="Secrets.Masked"/> in the place of each secret.</summary>
    public static AppRequest Without(AppRequest request) => request with
    {
        TestName = request.TestName is { } test ? Secrets.HideGiven(test) : null, // a theory's name has its arguments
        Environment = Masked(request.Environment),
        Settings = Masked(request.Settings),
        Arguments = [.. request.Arguments.Zip(request.Arguments.Prepend(""), (word, before) => Masked(word, InArgument(word, before)))],
    };

    private static IEnumerable<string> In(IEnumerable<KeyValuePair<string, string>> pairs, IReadOnlyList<string> arguments) =>
    [
        .. pairs.SelectMany(one => SecretSpellings.PartsOf(one.Key, one.Value)),
        .. arguments.Zip(arguments.Prepend(""), InArgument).SelectMany(parts => parts),
    ];

    /// <summary>An argument's name stands before an equals sign, or in the word before it.</summary>
    private static List<string> InArgument(string word, string before) =>
    [
        .. word.StartsWith('-') ? [] : SecretSpellings.PartsOf(before.StartsWith('-') && !before.Contains('=') ? before : "", word),
        .. word.Split('=', 2) is [var name, var value] && !value.Contains(';') ? SecretSpellings.PartsOf(name, value) : [],
        .. word.StartsWith('-') && word.Contains(';') ? SecretSpellings.PartsOf("", word) : [],
    ];

    private static Dictionary<string, string> Masked(IReadOnlyDictionary<string, string> pairs) =>
        pairs.ToDictionary(one => one.Key, one => Masked(one.Value, SecretSpellings.PartsOf(one.Key, one.Value)));

    private static string Masked(string value, List<string> parts) =>
        parts.Aggregate(value, (text, part) => text.Replace(part, Secrets.Masked, StringComparison.Ordinal));
}
