using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Inspection;

/// <summary>The inspectors of nodes that stand still.</summary>
public interface IInspectedNodes
{
    /// <inheritdoc cref="AkkaView.Answer"/>
    T? Ask<T>(string node, string question)
        where T : class;

    /// <inheritdoc cref="AkkaView.Crash"/>
    bool Crash(string node, string path);
}

/// <summary>Actor systems in this process.</summary>
/// <param name="viewOf">Gives the inspector of a node that runs.</param>
public sealed class InProcessNodes(Func<string, AkkaView?> viewOf) : IInspectedNodes
{
    public T? Ask<T>(string node, string question)
        where T : class
    {
        var parts = question.Split('?', '&');
        var query = parts.Skip(1).Select(pair => pair.Split('=')).ToDictionary(pair => pair[0], pair => Uri.UnescapeDataString(pair[1]));
        return viewOf(node)?.Answer(parts[0], query.GetValueOrDefault) as T;
    }

    public bool Crash(string node, string path) => viewOf(node)?.Crash(path) == true;
}

/// <summary>A cluster that stands still, in a browser or in a simulation. Every task that it returns is complete.</summary>
/// <param name="frame">Gives the present frame.</param>
/// <param name="nodes">Gives the nodes at that frame.</param>
public sealed class StandingCluster(Func<AkkaFrame> frame, Func<IInspectedNodes> nodes) : IInspectedCluster
{
    public Task<AkkaFrame> Look(CancellationToken stopped) => Task.FromResult(frame());

    public Task<bool> Crash(string node, string path, CancellationToken stopped) => Task.FromResult(Running(node).Crash(node, path));

    public Task<T> Ask<T>(string? node, string question, CancellationToken stopped)
        where T : class => Task.FromResult(Answer<T>(node ?? Answering()[0], question));

    public Task<List<(string Node, T Answer)>> AskAll<T>(OutputWriter c, string question, CancellationToken stopped)
        where T : class
    {
        var answering = Answering();
        if (frame().Nodes.Select(node => node.Name).Except(answering).ToList() is [_, ..] silent)
        {
            c.Line($"No answer from {string.Join(", ", silent)}.", Tone.Warn);
        }

        return Task.FromResult(answering.ConvertAll(node => (node, Answer<T>(node, question))));
    }

    private List<string> Answering()
    {
        var names = frame().Nodes
            .Where(node => node is { IsStale: false, View: not null } or { IsStandalone: true, Life: NodeState.Running })
            .Select(node => node.Name).ToList();
        return names.Count > 0 ? names : throw new CommandFailed("No node answers.");
    }

    private IInspectedNodes Running(string node) =>
        Answering().Contains(node) ? nodes() : throw new CommandFailed($"{node} is down, paused or starting.");

    private T Answer<T>(string node, string question)
        where T : class => Running(node).Ask<T>(node, question) ?? throw new CommandFailed($"{node} has no such actor.");
}
