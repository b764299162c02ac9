using System.Diagnostics;

namespace ActorLab.Checking;

/// <summary>What a search may take. One for all objects of a history.</summary>
internal sealed class SearchLimits(TimeSpan time, long mostBytes, CancellationToken cancellation)
{
    private readonly Stopwatch _watch = Stopwatch.StartNew();

    public static SearchLimits None { get; } = new(TimeSpan.MaxValue, long.MaxValue, CancellationToken.None);

    /// <summary>Why a search stopped, as a sentence.</summary>
    public string? Reason { get; private set; }

    /// <summary>The same, from now on.</summary>
    public SearchLimits Again() => new(time, mostBytes, cancellation);

    public bool AreHit(long bytes)
    {
        Reason = cancellation.IsCancellationRequested ? "It was interrupted."
            : _watch.Elapsed > time ? $"The time limit of {time.TotalSeconds:0.###} s was reached."
            : bytes > mostBytes ? $"The search needs more than {mostBytes >> 20} MiB."
            : null;
        return Reason is not null;
    }
}
