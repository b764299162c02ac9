using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>Asks nodes about their actor systems, whether they are processes or those of a stopped simulation.</summary>
public interface IAkkaSurvey
{
    /// <param name="running">The nodes whose processes run.</param>
    static CommandFailed NoAnswer(IEnumerable<string> running) => new(running.ToList() is [_, ..] names
        ? $"No answer came in time from {string.Join(", ", names)}, although each is running. This machine may be busy: try again."
        : "No node is running. node list shows their processes.");

    /// <summary>Asks the named node, or else the first that runs.</summary>
    Task<T> Ask<T>(string? node, string question, CancellationToken stopped)
        where T : class;

    /// <summary>Asks every node, and says which did not answer: their part is missing from what the command shows.</summary>
    /// <exception cref="CommandFailed">None answered.</exception>
    Task<List<(string Node, T Answer)>> AskAll<T>(OutputWriter c, string question, CancellationToken stopped)
        where T : class;
}
