namespace Shop;

/// <summary>
/// With the setting FENCED_READS, a read stores this event before it answers. If a second instance of the actor has written meanwhile,
/// the journal's unique key refuses it, and the actor starts again with all events.
/// </summary>
public sealed record Fence;
