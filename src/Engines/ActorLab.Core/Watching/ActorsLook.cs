namespace ActorLab.Core;

/// <summary>What the reader wants to see of a program's actors.</summary>
/// <param name="Node">The only node to show; null for all.</param>
/// <param name="Actor">The id of the actor that is open; 0 for none.</param>
/// <param name="Follows">The id of a hop of the request that is followed; 0 for none.</param>
/// <param name="WithAkka">Whether Akka's own messages are wanted too.</param>
public sealed record ActorsLook(string? Node = null, int Actor = 0, int Follows = 0, bool WithAkka = false);
