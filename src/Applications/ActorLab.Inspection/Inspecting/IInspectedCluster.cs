namespace ActorLab.Inspection;

/// <summary>A running cluster as the inspector's commands need it, whether its nodes are processes or live in a browser tab.</summary>
public interface IInspectedCluster : IAkkaSurvey
{
    /// <summary>The cluster as it is now.</summary>
    Task<AkkaFrame> Look(CancellationToken stopped);

    /// <inheritdoc cref="Agent.AkkaView.Crash"/>
    Task<bool> Crash(string node, string path, CancellationToken stopped);
}
