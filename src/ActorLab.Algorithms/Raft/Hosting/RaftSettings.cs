using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>The options in section <c>actorlab.raft</c> of the nodes' settings.</summary>
internal static class RaftSettings
{
    private const string Section = "actorlab.raft";

    /// <summary>A frame holds 4 MiB, and an entry beyond the bound may be a whole value more.</summary>
    private const int MostBatchBytes = 1 << 20;

    public static readonly Seq<string> Keys =
    [
        Of("election-timeout-earliest"), Of("election-timeout-latest"), Of("heartbeat-interval"), Of("max-batch-bytes"), Of("max-in-flight"),
        Of("linger"), Of("thrifty"), Of("compact-entries"), Of("compact-bytes"), Of("keep-entries"), Of("max-chunk-bytes"), Of("follower-reads"),
    ];

    /// <exception cref="FormatException">A value is missing, or makes no sense with the others.</exception>
    public static RaftOptions Read(ISettings settings)
    {
        var options = RaftOptions.Default with
        {
            ElectionTimeoutEarliest = settings.Time(Of("election-timeout-earliest")),
            ElectionTimeoutLatest = settings.Time(Of("election-timeout-latest")),
            HeartbeatInterval = settings.Time(Of("heartbeat-interval")),
            MaxBatchBytes = Whole("max-batch-bytes"),
            MaxInFlight = settings.Number(Of("max-in-flight")),
            Linger = settings.Time(Of("linger")),
            Thrifty = settings.Switch(Of("thrifty")),
            CompactEntries = settings.Number(Of("compact-entries")),
            CompactBytes = settings.Bytes(Of("compact-bytes")),
            KeepEntries = settings.Number(Of("keep-entries")),
            FollowerReads = settings.Switch(Of("follower-reads")),
            MaxChunkBytes = Whole("max-chunk-bytes"),
        };
        return options.HeartbeatInterval <= TimeSpan.Zero || options.HeartbeatInterval >= options.ElectionTimeoutEarliest
                ? throw new FormatException($"{Section}: heartbeat-interval must be more than 0 and less than election-timeout-earliest.")
            : options.ElectionTimeoutLatest <= options.ElectionTimeoutEarliest
                ? throw new FormatException($"{Section}: election-timeout-latest must be more than election-timeout-earliest, or elections split forever.")
            : options.MaxBatchBytes is < 1 or > MostBatchBytes
                ? throw new FormatException($"{Section}: max-batch-bytes must be 1 to {MostBatchBytes}, to fit in a frame.")
            : options.MaxInFlight is < 1 or > 1_000
                ? throw new FormatException($"{Section}: max-in-flight must be 1 to 1000.")
            : options.Linger < TimeSpan.Zero || options.Linger >= options.HeartbeatInterval
                ? throw new FormatException($"{Section}: linger must be 0 or more and less than heartbeat-interval.")
            : options.CompactEntries < 0 || options.KeepEntries < 0 || options.CompactBytes < 1
                ? throw new FormatException($"{Section}: compact-entries and keep-entries must be 0 or more, compact-bytes 1 or more.")
            : options.MaxChunkBytes is < 1 or > MostBatchBytes
                ? throw new FormatException($"{Section}: max-chunk-bytes must be 1 to {MostBatchBytes}, to fit in a frame.")
            : options;

        int Whole(string name) => (int)Math.Clamp(settings.Bytes(Of(name)), int.MinValue, int.MaxValue);
    }

    private static string Of(string name) => $"{Section}.{name}";
}
