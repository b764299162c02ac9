namespace ActorLab.Seeded;

/// <summary>Something left the simulation, or would keep it from ending. The message is a sentence for the user.</summary>
public sealed class Escaped(string sentence) : Exception(sentence)
{
    /// <summary>The name of the judge that takes this for a failure; null if it leaves a run undecided.</summary>
    public string? Judge { get; init; }

    /// <summary>The usual advice for an application.</summary>
    public const string StandIn = "switch that off, or give it a stand-in with ReplaceInSimulation in a description";
}
