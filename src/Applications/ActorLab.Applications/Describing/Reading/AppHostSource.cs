using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>Finds the source files of an AppHost.</summary>
internal static partial class AppHostSource
{
    private const int MaxFiles = 2_000;

    /// <returns>The file that makes the builder; null if there is none.</returns>
    public static string? MainOf(string appHost) => (UsersRepository.IsProject(appHost) ? UsersRepository.SourcesOf(appHost) : [appHost])
        .FirstOrDefault(file => UsersRepository.TextOf(file).Contains("CreateBuilder", StringComparison.Ordinal));

    /// <summary>Where its constants may be: its own files, linked ones, and those of the libraries that it refers to.</summary>
    public static IEnumerable<string> FilesOf(string appHost, UsersRepository repository)
    {
        var referred = Reference().Matches(UsersRepository.TextOf(appHost))
            .Select(match => UsersRepository.Beside(appHost, match.Groups["path"].Value)).Except(repository.Programs);
        return referred.Prepend(appHost).Where(File.Exists)
            .SelectMany(file => UsersRepository.IsProject(file) ? UsersRepository.SourcesOf(file) : [file]).Distinct().Take(MaxFiles);
    }

    [GeneratedRegex("""(Include="|#:project +)(?<path>[^"\r\n]+\.cs(proj)?)\b""")]
    private static partial Regex Reference();
}
