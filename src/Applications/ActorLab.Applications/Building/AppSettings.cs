using System.Text.Json;
using Microsoft.Extensions.Configuration;

namespace ActorLab.Applications;

/// <summary>One of the <c>appsettings*.json</c> files beside a program.</summary>
/// <param name="Environment">Such as <c>Development</c>; empty for the file that always applies.</param>
/// <param name="Values">By keys such as <c>ConnectionStrings:Shop</c>. It is empty if the file cannot be read.</param>
internal sealed record AppSettings(string Environment, List<KeyValuePair<string, string>> Values)
{
    private const string Prefix = "appsettings";

    public static List<AppSettings> Beside(string program) => !File.Exists(program) ? [] :
    [
        .. Directory.GetFiles(Path.GetDirectoryName(Path.GetFullPath(program))!, $"{Prefix}*.json").Order(StringComparer.Ordinal)
            .Select(file => new AppSettings(Path.GetFileNameWithoutExtension(file)[Prefix.Length..].TrimStart('.'), ValuesIn(file))),
    ];

    /// <summary>Reads any file of JSON in the same way.</summary>
    public static List<KeyValuePair<string, string>> ValuesIn(string file)
    {
        try
        {
            using var json = File.OpenRead(file);
            return
            [
                .. from pair in new ConfigurationBuilder().AddJsonStream(json).Build().AsEnumerable()
                   where !string.IsNullOrEmpty(pair.Value)
                   orderby pair.Key
                   select KeyValuePair.Create(pair.Key, pair.Value!),
            ];
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException or JsonException)
        {
            return [];
        }
    }
}
