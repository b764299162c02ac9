namespace ActorLab.Core;

/// <summary>What becomes of one message on its link.</summary>
/// <param name="LostTo">The rule that drops it; null where none does.</param>
/// <param name="DamagedBy">The rule that changes bytes of it; null where none does.</param>
/// <param name="Damage">Drawn bits: which bytes change, and how.</param>
/// <param name="IsRepeated">It arrives twice.</param>
/// <param name="Delay">What it takes on top, in microseconds.</param>
/// <param name="AgainDelay">The same of the second copy.</param>
/// <param name="Overtakes">It does not keep the order of sending.</param>
public readonly record struct LinkFate(
    string? LostTo, string? DamagedBy, ulong Damage, bool IsRepeated, long Delay, long AgainDelay, bool Overtakes);

/// <summary>A <see cref="LinkFate"/> that rules are still adding to.</summary>
internal struct FateDraft
{
    public string? LostTo;
    public string? DamagedBy;
    public ulong Damage;
    public bool IsRepeated;
    public long Delay;
    public long AgainDelay;
    public bool Overtakes;

    public readonly LinkFate ToFate() => new(LostTo, DamagedBy, Damage, IsRepeated, Delay, AgainDelay, Overtakes);
}
