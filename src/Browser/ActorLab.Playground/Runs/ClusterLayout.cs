using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Makes a watched run have the roles that a lab would start on real nodes. Links store its JSON.</summary>
/// <param name="Form">The scenario's name on a cluster.</param>
/// <param name="Nodes">How many.</param>
/// <param name="IsJudged">A violation ends a run, so a lesson has its properties checked only if it asks for the verdict.</param>
/// <param name="Settings">Those that the form reads, all as numbers. Times are in microseconds.</param>
public sealed record ClusterLayout(string Form, int Nodes, bool IsJudged, JsonObject Settings) : ISettings
{
    private const int MaxNodes = 9;

    /// <exception cref="FormatException">It is not one.</exception>
    public static ClusterLayout Read(JsonNode json) => json.Count("nodes") is >= 1 and <= MaxNodes and var nodes
        ? new ClusterLayout(json.Text("form"), nodes, json.Flag("judged"), json.Object("settings"))
        : throw new FormatException($"A cluster has 1 to {MaxNodes} nodes.");

    public JsonObject ToJson() => new() { ["form"] = Form, ["nodes"] = Nodes, ["judged"] = IsJudged, ["settings"] = Settings.DeepClone() };

    /// <exception cref="BadInput">They have no such form.</exception>
    public ClusterForm FormIn(AlgorithmSet algorithms) =>
        algorithms.All.SelectMany(algorithm => algorithm.Forms).FirstOrDefault(form => form.Name == Form)
        ?? throw new BadInput($"No scenario of a cluster is called {SafeText.Shorten(Form, 60)}.");

    public TimeSpan Time(string key) => TimeSpan.FromMicroseconds(Bytes(key));

    public long Bytes(string key) => Settings.Number(key) ?? throw new FormatException($"The setting {key} is missing.");

    public int Number(string key) => int.CreateSaturating(Bytes(key));

    public bool Switch(string key) => Bytes(key) != 0;
}
