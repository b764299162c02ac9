namespace ActorLab.BrowserCluster;

/// <summary>The host of a lesson in which the reader edits a program.</summary>
public interface IRunsReadersCode
{
    /// <summary>Takes the reader's version, which the next move runs.</summary>
    /// <param name="text">Its source.</param>
    /// <param name="assembly">As the compiler has given it.</param>
    void Offer(string text, string assembly);
}
