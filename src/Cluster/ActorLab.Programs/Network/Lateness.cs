namespace ActorLab.Programs;

/// <summary>How long after their due times messages were handed over. Safe for any thread.</summary>
public sealed class Lateness
{
    private const int StepMicros = 100;

    private readonly long[] _counts = new long[10_000];

    public void Add(long micros) => Interlocked.Increment(ref _counts[Math.Clamp(micros / StepMicros, 0, _counts.Length - 1)]);

    /// <summary>Rounded up to a tenth of a millisecond, and at most a second.</summary>
    public TimeSpan At(double share)
    {
        var (left, step) = (_counts.Sum() * share, 0);
        while (step < _counts.Length && left > 0)
        {
            left -= _counts[step++];
        }

        return TimeSpan.FromMicroseconds(step * StepMicros);
    }
}
