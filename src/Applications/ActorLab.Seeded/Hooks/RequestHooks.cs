namespace ActorLab.Seeded;

/// <summary>
/// The probes of HTTP and gRPC requests, below all handlers that retry. .NET publishes requests as activities too, but listening to those
/// adds a header to each, and so would change the run.
/// </summary>
internal static class RequestHooks
{
    [Hook(DotNetInternals.SendRequest, IsBefore = true)]
    public static void Before(object handler, ref HttpRequestMessage? request, ref CancellationToken token)
    {
        if (Probes.Listener is { } listener && request is not null)
        {
            using var outside = new HookSwitch.Off();
            listener.Sends(request);
        }
    }

    [Hook(DotNetInternals.SendRequest, IsAfter = true)]
    public static Task<HttpResponseMessage> Then(
        Task<HttpResponseMessage> answer, object handler, HttpRequestMessage request, CancellationToken token)
    {
        if (Probes.Listener is { } listener)
        {
            using var outside = new HookSwitch.Off();
            listener.HasSent(request, answer);
        }

        return answer;
    }
}
