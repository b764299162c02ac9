using System.Net;
using System.Text.Json.Nodes;

namespace ActorLab.Specs.Processes;

/// <summary>Over HTTP every key is the one that was meant, or is refused.</summary>
[Trait("Tier", "CI")]
public sealed class KeySpecs
{
    private static readonly string[] Keys =
        ["a", "a/b", "a%2Fb", "/", "//a", "a b", "a+b", "%", "?x=1", "#", "&", "...", ".a", "\\", "é", "日本", "\U0001F600", new('k', 1024)];

    [Fact]
    public async Task Special_keys_are_written_read_and_listed_or_refused()
    {
        await using var lab = await LabProcess.Start("--nodes=1", "--store=memory");
        using var http = lab.Http(TimeSpan.FromSeconds(30));

        async Task<(HttpStatusCode Status, JsonNode? Body)> Ask(HttpMethod method, string target, string? value = null)
        {
            // As it stands: .NET would take out the dots, as most clients do.
            var uri = new Uri($"{lab.NodeUri("n1", "")}{target}", new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });
            using var request = new HttpRequestMessage(method, uri) { Content = value is null ? null : JsonContent.Create(new { value }) };
            using var response = await http.SendAsync(request);
            var body = await response.Content.ReadAsStringAsync();
            return (response.StatusCode, body.Length > 0 ? JsonNode.Parse(body) : null);
        }

        foreach (var key in Keys)
        {
            Assert.Equal((HttpStatusCode.OK, key), ((await Ask(HttpMethod.Put, $"kv/{Uri.EscapeDataString(key)}", $"of {key}")).Status, key));
        }

        foreach (var key in Keys)
        {
            Assert.Equal($"of {key}", (string?)(await Ask(HttpMethod.Get, $"raft/kv/{Uri.EscapeDataString(key)}")).Body!["value"]);
            Assert.Equal(key, (string?)(await Ask(HttpMethod.Get, $"kv?limit=1&from={Uri.EscapeDataString(key)}")).Body!["pairs"]![0]!["key"]);
        }

        string[] paths = ["kv/.", "kv/..", "kv/%2E", "kv/%2e%2E", "raft/kv/..", "kv/none/../a", "kv/", "raft/kv/", "kv/a/"];
        foreach (var path in paths)
        {
            foreach (var method in (HttpMethod[])[HttpMethod.Get, HttpMethod.Delete])
            {
                Assert.Equal((path, HttpStatusCode.BadRequest), (path, (await Ask(method, path)).Status));
            }
        }

        Assert.Equal(HttpStatusCode.BadRequest, (await Ask(HttpMethod.Get, "kv?from=%FF")).Status);
        Assert.Equal(HttpStatusCode.BadRequest, (await Ask(HttpMethod.Get, "kv?from=a&from=b")).Status);
        Assert.Equal(HttpStatusCode.BadRequest, (await Ask(HttpMethod.Get, "kv/%FF")).Status);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, (await Ask(HttpMethod.Get, $"kv/{new string('k', 1025)}")).Status);

        // What a path cannot hold goes by the route that takes any key.
        var (exit, said) = await lab.Pbm("raft put .. up");
        Assert.True(exit == 0, said);
        var all = (await Ask(HttpMethod.Get, "kv?limit=1000")).Body!["pairs"]!.AsArray().Select(pair => (string?)pair!["key"]);
        Assert.Equal(Keys.Append("..").Order(StringComparer.Ordinal), all);
    }
}
