using System.Net.Http.Headers;
using System.Text.Json;

namespace ActorLab.Console;

/// <summary>Request bodies of known length, which leave in one packet with their headers. <c>JsonContent</c> is sent in chunks.</summary>
public static class JsonBody
{
    public static HttpContent Of(object value, JsonSerializerOptions options) =>
        new ByteArrayContent(JsonSerializer.SerializeToUtf8Bytes(value, value.GetType(), options))
        {
            Headers = { ContentType = new MediaTypeHeaderValue("application/json") },
        };
}
