namespace ActorLab.Lab;

/// <summary>Carries batches to the collector and to nowhere else, and counts them: the exporters keep their failures to themselves.</summary>
internal sealed class OtlpDeliveries() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false, UseCookies = false })
{
    private int _accepted;
    private int _failed;

    public int Accepted => _accepted;

    public int Failed => _failed;

    /// <summary>Why the last batch was lost; null if it was accepted.</summary>
    public string? Error { get; private set; }

    protected override HttpResponseMessage Send(HttpRequestMessage request, CancellationToken cancellationToken) =>
        SendAsync(request, cancellationToken).GetAwaiter().GetResult(); // on the exporter's own thread

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            var response = await base.SendAsync(request, cancellationToken).ConfigureAwait(false);
            Count(response.IsSuccessStatusCode ? null : $"status {(int)response.StatusCode}");
            return response;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            Count(e is HttpRequestException ? e.GetBaseException().Message : "no answer in time");
            throw;
        }
    }

    private void Count(string? error)
    {
        Error = error;
        Interlocked.Increment(ref error is null ? ref _accepted : ref _failed);
    }
}
