using System.Text.Json;
using System.Text.Json.Serialization;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>Writes a storm or a fault plan as its own file would have it, whatever options the enclosing message has.</summary>
internal sealed class AsFaultJson<T> : JsonConverter<T>
{
    public override T? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        JsonSerializer.Deserialize<T>(ref reader, FaultJson.Options);

    public override void Write(Utf8JsonWriter writer, T value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value, FaultJson.Options);
}
