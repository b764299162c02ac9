using System.Text;
using System.Web;

namespace ActorLab.Agent;

/// <summary>
/// The head of an HTTP/1.1 request. A program need not have ASP.NET Core, and .NET's <c>HttpListener</c> ends the process if a client
/// connects while it starts, as the lab does.
/// </summary>
internal sealed record PortRequest(string Method, Uri Url, Dictionary<string, string> Headers)
{
    private const int MaxHeadBytes = 16 << 10;

    /// <summary>The length of the body in bytes; negative if the request does not say.</summary>
    public int Length => Headers.ContainsKey("Transfer-Encoding") ? -1
        : int.TryParse(Headers.GetValueOrDefault("Content-Length", "0"), out var length) ? length : -1;

    /// <summary>A web page whose name was made to resolve to loopback still sends that name.</summary>
    public bool IsForLoopback => Headers.GetValueOrDefault("Host", "").Split(':') is ([_] or [_, _]) and [var host, ..]
        && host.ToLowerInvariant() is "127.0.0.1" or "localhost";

    public string? Query(string name) => HttpUtility.ParseQueryString(Url.Query)[name];

    /// <returns>Null if the client has gone, or does not speak HTTP.</returns>
    public static async Task<PortRequest?> Read(Stream stream)
    {
        var head = new StringBuilder();
        var one = new byte[1];
        while (head is not [.., '\r', '\n', '\r', '\n'])
        {
            if (head.Length == MaxHeadBytes || await stream.ReadAsync(one).ConfigureAwait(false) == 0)
            {
                return null;
            }

            head.Append((char)one[0]);
        }

        var lines = head.ToString().Split("\r\n");
        var headers = lines.Skip(1).Select(line => line.Split(':', 2)).Where(parts => parts.Length == 2)
            .DistinctBy(parts => parts[0], StringComparer.OrdinalIgnoreCase)
            .ToDictionary(parts => parts[0], parts => parts[1].Trim(), StringComparer.OrdinalIgnoreCase);
        return lines[0].Split(' ') is [var method, ['/', ..] path, _] && Uri.TryCreate($"http://node{path}", UriKind.Absolute, out var url)
            ? new PortRequest(method, url, headers)
            : null;
    }
}
