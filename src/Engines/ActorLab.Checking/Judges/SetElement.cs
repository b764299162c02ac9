namespace ActorLab.Checking;

/// <summary>What the <see cref="SetJudge"/> knows of one element.</summary>
internal sealed class SetElement(Edn value)
{
    private int _lastSeenIn = -1;

    public Edn Value => value;

    /// <summary>Its first add that did not fail, or else one that did.</summary>
    public PlainOperation? Add { get; set; }

    public PlainOperation? KnownBy { get; set; }

    public long KnownAt => KnownBy?.End ?? long.MaxValue;

    public PlainOperation? LastShownBy { get; private set; }

    /// <summary>How many of the latest reads show it without a gap.</summary>
    public int Run { get; private set; }

    /// <summary>The same among the reads that decide whether it is lost.</summary>
    public int DecidingRun { get; private set; }

    /// <summary>A read that shows it more than once.</summary>
    public PlainOperation? DoubledBy { get; set; }

    public bool IsWrong { get; set; }

    /// <param name="read">The read.</param>
    /// <param name="number">Its place among the reads, latest first.</param>
    /// <param name="deciding">Its place among those that decide; -1 if it does not.</param>
    public void ShownBy(PlainOperation read, int number, int deciding)
    {
        DoubledBy = _lastSeenIn == number ? read : DoubledBy;
        _lastSeenIn = number;
        Run += Run == number ? 1 : 0;
        DecidingRun += DecidingRun == deciding ? 1 : 0;
        LastShownBy ??= read;
        KnownBy = read.End < KnownAt ? read : KnownBy;
    }

    /// <summary>What all reads say, at once.</summary>
    public void ShownBy(PlainOperation earliest, PlainOperation latest, int run, int decidingRun)
    {
        (Run, DecidingRun, LastShownBy) = (run, decidingRun, latest);
        KnownBy = earliest.End < KnownAt ? earliest : KnownBy;
    }
}
