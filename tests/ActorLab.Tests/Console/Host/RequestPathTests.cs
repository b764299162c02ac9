using ActorLab.Console;
using ActorLab.Exhibits;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorLab.Tests.Console;

public sealed class RequestPathTests
{
    [Theory]
    [InlineData("/kv/colour", "colour")]
    [InlineData("/kv/a%2Fb?timeout=2s", "a/b")]
    [InlineData("/kv/a%252Fb", "a%2Fb")]
    [InlineData("http://127.0.0.1:9110/kv/colour", "colour")]
    [InlineData("/kv/http://x", "http:")]
    public void A_key_is_what_was_sent(string target, string key) => Assert.Equal(key, KvRequest.Key(Sent(target), 2));

    [Theory]
    [InlineData("/kv/..", true)]
    [InlineData("/kv/.", true)]
    [InlineData("/kv/%2E", true)]
    [InlineData("/kv/a/%2e./b", true)]
    [InlineData("http://127.0.0.1/kv/%2E%2E", true)]
    [InlineData("/kv/...", false)]
    [InlineData("/kv/.a", false)]
    [InlineData("/kv/a?from=/../", false)]
    [InlineData("/kv/%252E", false)]
    public void Parts_that_the_server_would_take_out_are_seen(string target, bool has) => Assert.Equal(has, RequestPath.HasDots(Sent(target)));

    private static DefaultHttpContext Sent(string target)
    {
        var context = new DefaultHttpContext();
        context.Features.Get<IHttpRequestFeature>()!.RawTarget = target;
        return context;
    }
}
