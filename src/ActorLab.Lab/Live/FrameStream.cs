using System.Diagnostics;
using System.Text;
using System.Threading.Channels;
using ActorLab.Core;
using Serilog;

namespace ActorLab.Lab;

/// <summary>Makes frames while somebody reads them. All readers share each frame, and each has room for only the newest.</summary>
/// <param name="next">Makes a frame, and says whether the lab is busy.</param>
/// <param name="log">The lab's.</param>
internal sealed class FrameStream(Func<CancellationToken, Task<(Frame Frame, bool IsBusy)>> next, ILogger log)
{
    /// <summary>A browser opens six connections to a host, and its commands need some of them.</summary>
    public const int MaxReaders = 4;

    /// <summary>Those who only watch are counted apart, so that a class cannot lock its lecturer out.</summary>
    public const int MaxWatchers = 100;

    private static readonly TimeSpan Fastest = TimeSpan.FromMilliseconds(60);
    private static readonly TimeSpan Busy = TimeSpan.FromMilliseconds(400);
    private static readonly TimeSpan AtRest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan CalmsAfter = TimeSpan.FromSeconds(3);

    private readonly Lock _lock = new();
    private readonly SemaphoreSlim _wake = new(0, 1);
    private volatile (Channel<byte[]> Channel, bool OnlyWatches, bool WantsAkka)[] _readers = [];

    /// <summary>Whether a reader has asked for the Akka cluster under the algorithms.</summary>
    public bool IsAkkaWanted => Array.Exists(_readers, reader => reader.WantsAkka);

    /// <returns>Lines of JSON; null if there are too many readers.</returns>
    public ChannelReader<byte[]>? Join(bool onlyWatches = false, bool wantsAkka = false)
    {
        var channel = Channel.CreateBounded<byte[]>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropOldest });
        lock (_lock)
        {
            if (_readers.Count(one => one.OnlyWatches == onlyWatches) == (onlyWatches ? MaxWatchers : MaxReaders))
            {
                return null;
            }

            _readers = [.. _readers, (channel, onlyWatches, wantsAkka)];
        }

        Wake();
        return channel.Reader;
    }

    public void Leave(ChannelReader<byte[]> reader)
    {
        lock (_lock)
        {
            _readers = [.. _readers.Where(one => one.Channel.Reader != reader)];
        }
    }

    /// <summary>Something was done, and its user wants to see it now.</summary>
    public void Wake()
    {
        lock (_lock)
        {
            if (_wake.CurrentCount == 0)
            {
                _wake.Release();
            }
        }
    }

    public async Task Run(CancellationToken stopped)
    {
        var busyAt = Stopwatch.GetTimestamp();
        while (true)
        {
            var pause = _readers.Length == 0 ? Timeout.InfiniteTimeSpan : Stopwatch.GetElapsedTime(busyAt) < CalmsAfter ? Busy : AtRest;
            var isWoken = await _wake.WaitAsync(pause, stopped).ConfigureAwait(false);
            if ((_readers.Length > 0 && await Publish(stopped).ConfigureAwait(false)) || isWoken)
            {
                busyAt = Stopwatch.GetTimestamp();
            }

            await Task.Delay(Fastest, stopped).ConfigureAwait(false);
        }
    }

    private async Task<bool> Publish(CancellationToken stopped)
    {
        try
        {
            var (frame, isBusy) = await next(stopped).ConfigureAwait(false);
            var line = Encoding.UTF8.GetBytes(FrameJson.Of(frame) + "\n");
            Array.ForEach(_readers, reader => reader.Channel.Writer.TryWrite(line));
            return isBusy;
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            log.Error(e, "A frame of the live page could not be made"); // the page says that it hears nothing
            return false;
        }
    }
}
