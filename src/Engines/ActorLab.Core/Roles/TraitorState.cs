namespace ActorLab.Core;

/// <summary>What a traitor knows.</summary>
/// <param name="Mask">The state that a loyal role would have in its place: from it comes what it should say, and when.</param>
/// <param name="Heard">Messages to repeat, the last ones, where it does that.</param>
public sealed record TraitorState(object Mask, Seq<object> Heard);
