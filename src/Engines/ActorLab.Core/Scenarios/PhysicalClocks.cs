namespace ActorLab.Core;

/// <summary>
/// How closely the nodes' clocks follow true time, in ticks. A role reads an interval, its clock's value plus or minus
/// <paramref name="Error"/>, and assumes that true time lies within it (TrueTime, Corbett et al., 2012). Nothing else is guaranteed: within
/// its bound a clock may jump, even backwards.
/// </summary>
/// <param name="Ticks">The last tick of true time that the checker explores, counting from 0. The simulator uses its own time.</param>
/// <param name="Error">The maximum clock error that the roles assume, in ticks, in either direction.</param>
/// <param name="Off">
/// The actual maximum error, in ticks; null if it equals <paramref name="Error"/>. Set it higher to see what breaks.
/// </param>
public sealed record PhysicalClocks(int Ticks, int Error, int? Off = null)
{
    /// <summary>The length of one tick. In the checker, time advances and clocks are off by whole ticks only.</summary>
    public TimeSpan Tick { get; init; } = TimeSpan.FromMilliseconds(1);

    /// <summary>The actual maximum clock error, in ticks: <see cref="Off"/> if set, otherwise <see cref="Error"/>.</summary>
    public int ReallyOff => Off ?? Error;

    /// <summary>The interval that a role reads when its clock shows <paramref name="ticks"/>.</summary>
    public ClockInterval Around(int ticks) => new(MicrosOf(ticks - Error), MicrosOf(ticks + Error));

    /// <summary>Converts ticks to microseconds.</summary>
    public long MicrosOf(int ticks) => ticks * (Tick.Ticks / TimeSpan.TicksPerMicrosecond);
}
