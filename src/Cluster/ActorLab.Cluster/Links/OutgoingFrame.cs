namespace ActorLab.Cluster;

/// <summary>A message for a role of another node, as the bytes that travel.</summary>
internal sealed record OutgoingFrame(byte[] Bytes);
