using System.Net;
using ActorLab.Controller;

namespace ActorLab.Tests.Logs;

public sealed class OtlpDeliveriesTests
{
    private const string Protobuf = "application/x-protobuf";

    [Theory]
    [InlineData(200, Protobuf, "", 1, 0, 0)]
    [InlineData(200, Protobuf, "0A00", 1, 0, 0)]
    [InlineData(200, Protobuf, "0A0412026869", 1, 0, 0)] // a warning, and nothing rejected
    [InlineData(200, Protobuf, "0A0708AC0212026869", 0, 300, 0)]
    [InlineData(200, "application/json", "7B7D", 1, 0, 0)]
    [InlineData(200, "text/html", "3C703E", 0, 0, 1)]
    [InlineData(404, Protobuf, "", 0, 0, 1)]
    public async Task An_answer_counts_as_what_it_says(int status, string type, string hex, int accepted, int rejected, int lost)
    {
        using var answer = new HttpResponseMessage((HttpStatusCode)status) { Content = new ByteArrayContent(Convert.FromHexString(hex)) };
        answer.Content.Headers.ContentType = new(type);
        using var deliveries = new OtlpDeliveries { InnerHandler = new Answering(answer) };
        using var http = new HttpClient(deliveries);

        await http.PostAsync(new Uri("http://collector.invalid/v1/logs"), null);

        Assert.Equal((accepted, rejected, lost), (deliveries.Accepted, deliveries.Rejected, deliveries.Failed));
        Assert.Equal(rejected > 0 ? (1, "hi") : (0, ""), (deliveries.Partial, deliveries.Rejection));
    }

    private sealed class Answering(HttpResponseMessage answer) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) => Task.FromResult(answer);
    }
}
