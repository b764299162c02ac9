namespace ActorLab.Controller;

/// <summary>One line of a story. Its time is in microseconds of the run.</summary>
public sealed record StoryLine(long At, string Who, string What, StoryMark Mark);

/// <summary>From the most telling to the least.</summary>
public enum StoryMark
{
    /// <summary>The answer that is impossible.</summary>
    Culprit,

    /// <summary>Another request or answer of a client.</summary>
    Operation,
    Fault,
    Lost,
    Message,
    Log,
}
