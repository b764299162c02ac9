using System.Text.RegularExpressions;

namespace ActorLab.Applications;

/// <summary>The <c>commandLineArgs</c> of a launch profile, as <c>dotnet run</c> passes them.</summary>
public static partial class LaunchArguments
{
    /// <summary>Only double quotes group words, and a backslash is special only before one of them.</summary>
    public static IEnumerable<string> Split(string line) => Word().Matches(line).Select(word => WithoutQuotes(word.Value));

    private static string WithoutQuotes(string word)
    {
        var isQuoted = false;
        return Quotes().Replace(word, run =>
        {
            var slashes = run.Groups["slashes"].Length;
            var text = new string('\\', slashes / 2) + new string('"', slashes % 2);
            for (var left = run.Groups["quotes"].Length - (slashes % 2); left > 0; left--)
            {
                if (isQuoted && left > 1)
                {
                    text += '"';
                    left--;
                }
                else
                {
                    isQuoted = !isQuoted;
                }
            }

            return text;
        });
    }

    [GeneratedRegex("""(?>\\[\\"]|"(?>\\[\\"]|[^"])*"?|[^ \t])+""")]
    private static partial Regex Word();

    [GeneratedRegex("""(?<slashes>\\*)(?<quotes>"+)""")]
    private static partial Regex Quotes();
}
