namespace ActorLab.Exhibits.Experiment;

/// <summary>A write and a read through one node. It is stale if a read through another node, right after the write, missed it.</summary>
internal sealed record PacelcSample(double At, int LinkMillis, double ReadMillis, double WriteMillis, bool IsStale);

/// <summary>In milliseconds, by nearest rank.</summary>
internal sealed record Percentiles(double Median, double P95)
{
    public static Percentiles Of(IEnumerable<double> millis)
    {
        var sorted = millis.Order().ToList();
        return new Percentiles(Rank(50), Rank(95));

        double Rank(int percent) => sorted[((sorted.Count * percent) - 1) / 100];
    }
}

internal sealed record LinkFigures(int LinkMillis, int Samples, Percentiles Read, Percentiles Write, int StaleReads);

internal sealed record LinkThroughput(int LinkMillis, double ReadsPerSecond, double WritesPerSecond);

/// <summary>What one store costs at one consistency level.</summary>
internal sealed record PacelcFigures(string Level, string Store, IReadOnlyList<PacelcSample> Samples)
{
    public IReadOnlyList<LinkFigures> Links { get; } =
    [
        .. Samples.GroupBy(one => one.LinkMillis).Select(link => new LinkFigures(
            link.Key, link.Count(), Percentiles.Of(link.Select(one => one.ReadMillis)), Percentiles.Of(link.Select(one => one.WriteMillis)),
            link.Count(one => one.IsStale))),
    ];

    public IReadOnlyList<LinkThroughput> Throughput { get; init; } = [];

    /// <summary>About the slowest links, where the machine's own delays matter least.</summary>
    public string Sentence
    {
        get
        {
            var (link, samples, read, write, stale) = Links[^1];
            var gaveUp = stale > 0 ? "consistency" : read.Median >= 2 * link ? "latency" : "nothing that this run could show";
            return FormattableString.Invariant($"It gave up {gaveUp}: with links of {link} ms, a read took {read.Median:0.0} ms and a write {write.Median:0.0} ms, ")
                + $"and {stale} of {samples} reads elsewhere were stale.";
        }
    }
}
