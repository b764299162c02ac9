using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Cluster;
using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>Writes a run's record as <c>--json</c> prints it, whatever options the enclosing message has.</summary>
internal sealed class RecordJson : JsonConverter<TestRecord>
{
    /// <exception cref="JsonException">It is not a record.</exception>
    public static TestRecord Parse(string json) =>
        JsonSerializer.Deserialize<TestRecord>(json, JsonCalls.Options) ?? throw new JsonException();

    public override TestRecord? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonSerializer.Deserialize<TestRecord>(ref reader, JsonCalls.Options);

    public override void Write(Utf8JsonWriter writer, TestRecord value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, NodeJson.RequestOptions);
}
