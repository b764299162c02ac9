using System.Net.Sockets;
using ActorLab.Core;
using Google.Protobuf;

namespace ActorLab.Controller;

/// <summary>Carries batches to the collector and to nowhere else, and counts them: the exporters keep their failures to themselves.</summary>
public sealed class OtlpDeliveries() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false })
{
    private const int MaxAnswerBytes = 1 << 20;

    private int _accepted;
    private int _partial;
    private int _failed;
    private long _rejected;

    /// <summary>The batches that the collector took whole.</summary>
    public int Accepted => _accepted;

    /// <summary>The batches of which it rejected records.</summary>
    public int Partial => _partial;

    /// <summary>The log records and spans that it rejected.</summary>
    public long Rejected => Interlocked.Read(ref _rejected);

    /// <summary>The reason that it gave last for rejecting some; may be empty.</summary>
    public string Rejection { get; private set; } = "";

    public int Failed => _failed;

    /// <summary>Why the last batch was lost; null if it arrived.</summary>
    public string? Error { get; private set; }

    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        SendAsync(request, cancellationToken).GetAwaiter().GetResult(); // on the exporter's own thread

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            await response.Content.LoadIntoBufferAsync(MaxAnswerBytes, cancellationToken).ConfigureAwait(false);
            Count(response, await response.Content.ReadAsByteArrayAsync(cancellationToken).ConfigureAwait(false));
            return response;
        }
        catch (Exception e) when (e is HttpRequestException or SocketException or OperationCanceledException)
        {
            Lose(e is OperationCanceledException ? "no answer in time" : e.GetBaseException().Message);
            throw;
        }
    }

    /// <summary>Reads <c>partial_success</c>, field 1 of the answer for logs and traces alike: a count in field 1, a message in field 2.</summary>
    private static (long Rejected, string Reason) PartialSuccessIn(byte[] answer)
    {
        const uint firstMessage = (1 << 3) | 2, count = 1 << 3, reason = (2 << 3) | 2;
        var found = (Rejected: 0L, Reason: "");
        try
        {
            using var outer = new CodedInputStream(answer);
            using var input = (outer.ReadTag() == firstMessage ? outer.ReadBytes() : ByteString.Empty).CreateCodedInput();
            while (input.ReadTag() is not 0 and var tag)
            {
                switch (tag)
                {
                    case count:
                        found.Rejected = input.ReadInt64();
                        break;
                    case reason:
                        found.Reason = input.ReadString();
                        break;
                    default:
                        input.SkipLastField();
                        break;
                }
            }
        }
        catch (InvalidProtocolBufferException)
        {
            // Some collectors answer "OK" or "{}". Their status is all that there is to go by.
        }

        return found;
    }

    private void Count(HttpResponseMessage response, byte[] answer)
    {
        if (!response.IsSuccessStatusCode)
        {
            Lose($"status {(int)response.StatusCode}");
        }
        else if (response.Content.Headers.ContentType?.MediaType == "text/html")
        {
            Lose("the answer is a web page");
        }
        else if (PartialSuccessIn(answer) is { Rejected: > 0 } partial)
        {
            (Error, Rejection) = (null, SafeText.Shorten(partial.Reason, 200));
            Interlocked.Add(ref _rejected, partial.Rejected);
            Interlocked.Increment(ref _partial);
        }
        else
        {
            Error = null;
            Interlocked.Increment(ref _accepted);
        }
    }

    private void Lose(string error)
    {
        Error = error;
        Interlocked.Increment(ref _failed);
    }
}
