using System.Text.Json;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>Collects HOCON that wins over an application's, and tells the lab of each change.</summary>
/// <param name="own">The application's.</param>
internal sealed class SettingOverrides(Config own)
{
    private readonly List<string> _lines = [];

    public Config Own => own;

    public Config Result => ConfigurationFactory.ParseString(string.Join('\n', _lines)).WithFallback(own);

    public static void Say(string what, string how, string was = "") => AgentEvent.Tell(AgentEventKind.Override, what, $"{how}\n{was}");

    /// <summary>JSON is HOCON.</summary>
    public void Set(string path, object? value) => _lines.Add($"{path} = {JsonSerializer.Serialize(value, AgentJson.Options)}");

    public IList<string> ListAt(string path) => own.HasPath(path) ? own.GetStringList(path) : [];
}
