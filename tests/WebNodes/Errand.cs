using System.Threading.Channels;

namespace WebNodes;

/// <summary>Makes each kind of call that a story follows. Its signatures are those that a probe could get wrong.</summary>
public static class Errand
{
    private static readonly HttpClient Http = new(new Retry());
    private static bool _hasRun;
    private static bool _isUsedUp;

    private interface IDrawer<TItem>
    {
        ValueTask<TItem> Put<TLabel>(TItem item, ReadOnlySpan<TLabel> labels, string password);
    }

    public static async Task<int> Run()
    {
        if (!Interlocked.Exchange(ref _hasRun, true))
        {
            IDrawer<int> drawer = new Drawer<int>();
            var number = 1 + await drawer.Put(7, "label".AsSpan(), "PLANTED") - 1;
            using var posted = await Http.PostAsync($"http://post.example/{number}", null);
            using var stored = await Http.PutAsync($"http://n1:8080/stored/errand/{number}", null);
            using var failed = await Http.GetAsync("http://n1:8080/errands/unwritable");
            var inbox = Channel.CreateUnbounded<int>();
            _ = Work(inbox.Reader);
            await inbox.Writer.WriteAsync(number);
        }

        return 0;
    }

    /// <summary>An endpoint that is not asynchronous, and that answers only its first request.</summary>
    public static int Once() => Interlocked.Exchange(ref _isUsedUp, true) ? throw new FormatException("used up") : 0;

    private static async Task Work<T>(ChannelReader<T> inbox)
    {
        await foreach (var item in inbox.ReadAllAsync())
        {
            File.WriteAllText("done", $"{item}");
            throw new FormatException("no more");
        }
    }

    private sealed class Drawer<TItem> : IDrawer<TItem>
    {
        public ValueTask<TItem> Put<TLabel>(TItem item, ReadOnlySpan<TLabel> labels, string password) => new(item);
    }

    private sealed class Retry() : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var first = await base.SendAsync(request, cancellationToken);
            return first.IsSuccessStatusCode ? first : await base.SendAsync(request, cancellationToken);
        }
    }
}
