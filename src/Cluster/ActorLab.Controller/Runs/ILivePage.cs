using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>The live page of a temporary lab, with the judge behind it.</summary>
public interface ILivePage : IAsyncDisposable
{
    /// <summary>Writes the figures so far of the experiment that the lab belongs to. Called for every frame, on another thread.</summary>
    Action<OutputWriter>? Figures { get; set; }

    /// <summary>Serves the page on a free port.</summary>
    /// <returns>The link that opens it.</returns>
    Task<string> Serve();

    /// <summary>Has every frame made from now on, as if a browser were reading.</summary>
    /// <param name="withAkka">Whether the frames also show the Akka cluster.</param>
    /// <returns>Stops that.</returns>
    Action Watch(bool withAkka);
}
