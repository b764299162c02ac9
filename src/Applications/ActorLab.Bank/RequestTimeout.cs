namespace ActorLab.Bank;

/// <summary>How long a request waits for its answer. A caller's own limit flows with the call, as a deadline does in gRPC.</summary>
public static class RequestTimeout
{
    private static readonly AsyncLocal<TimeSpan?> OfCaller = new();

    public static TimeSpan Current => OfCaller.Value ?? TimeSpan.FromSeconds(3);

    public static async Task<long> Within(TimeSpan limit, Func<Task<long>> request)
    {
        OfCaller.Value = limit;
        return await request().ConfigureAwait(false);
    }
}
