using System.Net.Http.Headers;

namespace ActorLab.Console;

/// <summary>Request bodies of known length, which leave in one packet with their headers. <c>JsonContent</c> is sent in chunks.</summary>
public static class JsonBody
{
    public static HttpContent Of(ReadOnlyMemory<byte> utf8) =>
        new ReadOnlyMemoryContent(utf8) { Headers = { ContentType = new MediaTypeHeaderValue("application/json") } };
}
