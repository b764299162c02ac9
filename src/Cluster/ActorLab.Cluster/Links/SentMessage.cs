namespace ActorLab.Cluster;

/// <summary>A message that left, or was lost at once.</summary>
/// <param name="Send">The message.</param>
/// <param name="Number">Of its envelope.</param>
/// <param name="Bytes">Of its frame.</param>
/// <param name="Passage">What its link did to it, as far as this end knows.</param>
internal sealed record SentMessage(Effect.Send Send, long Number, int Bytes, Passage Passage)
{
    /// <summary>All effects of its turn, while somebody watches.</summary>
    public IReadOnlyList<Effect> Effects { get; init; } = [];

    public string? LostTo => Passage.LostTo;

    /// <summary>Set only for the live page.</summary>
    public string? FromRole { get; init; }

    public bool IsLie => TraitorNotes.IsLie(Effects, Send);
}
