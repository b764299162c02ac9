using System.Collections;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>Carries the console's HOCON file and environment to other machines, so that all nodes have the same settings.</summary>
internal static partial class NodeSettings
{
    private const int MaxBytes = 4 << 20;

    public static bool IsSetting(string variable) =>
        variable == PostgresStore.Variable || variable.StartsWith("AKKA__", StringComparison.Ordinal) || variable.StartsWith("ACTORLAB__", StringComparison.Ordinal);

    public static Dictionary<string, string> Variables(string? postgres)
    {
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Where(one => IsSetting($"{one.Key}")).ToDictionary(one => $"{one.Key}", one => $"{one.Value}");
        variables[PostgresStore.Variable] = postgres ?? "";
        return variables;
    }

    /// <summary>The text of a file and of all that it includes. Includes are renamed after their place in the list.</summary>
    public static List<string> Pack(string? file)
    {
        List<string> paths = file is null ? [] : [file];
        var texts = new List<string>();
        while (texts.Count < paths.Count)
        {
            texts.Add(IncludeOrSkipped().Replace(TextFile.Read(paths[texts.Count], MaxBytes), Renamed));
        }

        return texts;

        string Renamed(Match match)
        {
            if (match.Groups["name"] is not { Success: true, Value: var name })
            {
                return match.Value;
            }

            var path = Path.GetFullPath(name, Path.GetDirectoryName(file)!);
            if (!paths.Contains(path))
            {
                paths.Add(path);
            }

            return $"include \"{NameOf(paths.IndexOf(path))}\"";
        }
    }

    /// <returns>The main file; null if there is none.</returns>
    public static string? Unpack(IReadOnlyList<string> texts, string folder)
    {
        foreach (var (index, text) in texts.Index())
        {
            PrivateFile.Write(Path.Combine(folder, NameOf(index)), System.Text.Encoding.UTF8.GetBytes(text));
        }

        return texts.Count == 0 ? null : Path.Combine(folder, NameOf(0));
    }

    private static string NameOf(int index) => $"{index}.hocon";

    /// <summary>Strings and comments match too, so that an include inside them does not.</summary>
    [GeneratedRegex("""\binclude\s*"(?<name>[^"]+)"|"(\\.|[^"\\])*"|(#|//).*""")]
    private static partial Regex IncludeOrSkipped();
}
