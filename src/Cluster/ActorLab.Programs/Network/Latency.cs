namespace ActorLab.Programs;

public enum LatencyShape
{
    Constant,
    Uniform,
    Exponential,
}

/// <summary>How long a message takes unless a client is at one end.</summary>
public sealed record Latency(TimeSpan Mean, LatencyShape Shape = LatencyShape.Constant)
{
    public static readonly Latency None = new(TimeSpan.Zero);

    /// <returns>Microseconds.</returns>
    public long Draw(Random dice) => (long)(Mean.TotalMicroseconds * Shape switch
    {
        LatencyShape.Uniform => 2 * dice.NextDouble(),
        LatencyShape.Exponential => -Math.Log(1 - dice.NextDouble()),
        _ => 1,
    });
}
