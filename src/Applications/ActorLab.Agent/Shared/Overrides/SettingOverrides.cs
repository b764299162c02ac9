using System.Text.Json;
using Akka.Configuration;
using Akka.Configuration.Hocon;

namespace ActorLab.Agent;

/// <summary>Collects HOCON that wins over an application's, and tells the lab of each change.</summary>
/// <param name="own">The application's.</param>
public sealed class SettingOverrides(Config own)
{
    private readonly List<string> _lines = [];
    private List<(string, HoconObject)>? _sections;

    public Config Own => own;

    public Config Result => _lines.Count == 0 ? own : ConfigurationFactory.ParseString(string.Join('\n', _lines)).WithFallback(own);

    public static void Say(string what, string how, string was = "") => AgentEvent.Tell(AgentEventKind.Override, what, $"{how}\n{was}");

    /// <summary>JSON is HOCON.</summary>
    public void Set(string path, object? value) => _lines.Add($"{path} = {JsonSerializer.Serialize(value, AgentJson.Options)}");

    /// <summary>For a text without quotes or backslashes. It needs no JSON serializer, which is slow to start in a browser.</summary>
    public void SetText(string path, string text) => _lines.Add($"{path} = \"{text}\"");

    public IList<string> ListAt(string path) => own.HasPath(path) ? own.GetStringList(path) : [];

    /// <summary>Empty if the section has no such key, or an object under it.</summary>
    public static string TextAt(HoconObject section, string key) =>
        section.GetKey(key) is { } value && !value.IsObject() ? value.GetString() ?? "" : "";

    /// <inheritdoc cref="TextAt(HoconObject, string)"/>
    public static string TextAt(Config section, string key) => section.Root?.GetObject() is { } values ? TextAt(values, key) : "";

    /// <summary>All of the application's, since a plug-in or a dispatcher may stand anywhere.</summary>
    public IEnumerable<(string Path, HoconObject Section)> Sections() => _sections ??= [.. Below(own.Root?.GetObject(), "")];

    /// <summary>Keys that need quotes are those of bindings and deployments.</summary>
    private static IEnumerable<(string, HoconObject)> Below(HoconObject? parent, string prefix) =>
        from item in parent?.Items ?? []
        where item.Key.All(letter => char.IsLetterOrDigit(letter) || letter is '-' or '_')
        let section = item.Value.GetObject()
        where section is not null
        from one in Below(section, $"{prefix}{item.Key}.").Prepend((prefix + item.Key, section))
        select one;
}
