namespace ActorLab.Core;

/// <summary>A message that carries a sentence for a user. A later version may reword the sentence and still replay older recordings.</summary>
public interface IWorded
{
    /// <summary>The same message with an empty sentence.</summary>
    object WithoutWording();
}
