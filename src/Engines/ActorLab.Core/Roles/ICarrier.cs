namespace ActorLab.Core;

/// <summary>A message that carries one of the role within, or none.</summary>
internal interface ICarrier
{
    object? Carried { get; }

    string OwnName { get; }
}
