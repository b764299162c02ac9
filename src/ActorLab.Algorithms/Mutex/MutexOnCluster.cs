using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>A counter on the first node, and processes on all nodes that increment it.</summary>
internal static class MutexOnCluster
{
    /// <summary>For an algorithm without parameters.</summary>
    public static ClusterForm Of(MutexVariant variant, string authors) => Of(variant, authors, request => request.Parameters.IsEmpty
        ? variant.OnNodes(request.Nodes.ToSet())
        : throw new FormatException(
            $"{variant.Name} takes no parameters on a cluster: it runs on all nodes. check:{variant.Name} takes those of lab check {variant.Name}."));

    public static ClusterForm Of(MutexVariant variant, string authors, Func<ScenarioRequest, Scenario> build) => new(
        variant.Name, $"A counter that nodes increment one at a time, by {authors}'s mutual exclusion.",
        build)
    {
        FirstCommand = $"{variant.Name} increment --clients 8 --times 100",
        Live = MutexLive.Form,
        Operations = MutexOperations.For(variant.Name),
        Inspectors = Map.Of<string, Inspector>((MutexProcess.RoleName, InspectProcess), (Counter.RoleName, InspectCounter)),
        Reads = command => command is MutexCommand.Show,
        Answer = reply => OperationAnswer.Ok(Body(reply)),
        Show = (output, body) => MutexShow.Answer(variant.Name, output, body),
        Status = new StatusForm("Who is inside, who waits for whom, and who keeps whom waiting.", MutexProcess.RoleName, MutexShow.Status),
    };

    private static Seq<Fact> InspectProcess(object state) => state is MutexState { Disk: var disk }
        ?
        [
            new("phase", disk.Phase.ToString().ToLowerInvariant()),
            new("request", disk.Requests.Number()),
            new("waits for", Names(disk.Requests.WaitsFor())),
            new("defers", Names(disk.Requests.Defers())),
            new("to do", disk.Wishes.Sum(wish => Math.Max(1, wish.Increments))),
        ]
        : [];

    private static Seq<Fact> InspectCounter(object state) => state is CounterState { Disk: var disk }
        ? [new("count", disk.Count), new("increments", disk.Writes)]
        : [];

    private static string? Names(Set<NodeId> nodes) => nodes.IsEmpty ? null : string.Join(", ", nodes);

    private static JsonObject Body(object reply) => reply switch
    {
        Entered entered => new JsonObject { ["inside"] = entered.Node.Name },
        Tally tally => new JsonObject { ["from"] = tally.From, ["to"] = tally.To, ["increments"] = tally.Increments, ["lost"] = tally.Lost },
        _ => throw new InvalidOperationException($"There is no text for {reply.GetType().Name}."),
    };
}
