using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>Those routes of the lab's own nodes that make sense for an application.</summary>
internal sealed class AgentRoutes(NodeAgent node)
{
    private readonly OperationRunner _operations = new(node);
    private readonly Guesses _guesses = new();

    public static (int Status, object? Body) Refusal(int status, string sentence) => (status, new { error = sentence });

    /// <returns>The status and the JSON.</returns>
    public async Task<(int, string)> Answer(string method, string path, Func<string, string?> query, string body)
    {
        try
        {
            var (status, answer) = await Route(method, path, query, body).ConfigureAwait(false);
            return (status, AgentJson.Write(answer));
        }
        catch (Exception e)
        {
            return (e is JsonException ? 400 : 500, AgentJson.Write(new { error = e.Message }));
        }
    }

    private async Task<(int, object?)> Route(string method, string path, Func<string, string?> query, string body)
    {
        return (method, path.Split('/')) switch
        {
            ("PUT", ["faults"]) => (200, new { Applied = node.Obey(AgentJson.Read<AgentFaults>(body)), Version = node.FaultsVersion }),
            ("POST", ["operations"]) when !node.Config.HasCluster || node.System is not null =>
                await _operations.Run(AgentJson.Read<OperationOrder>(body)).ConfigureAwait(false),
            ("POST", ["model"]) => (200, _operations.Description.Step(AgentJson.Read<ModelQuery>(body))),
            ("POST", ["guesses"]) => (200, _guesses.Find(_operations.Here(TimeSpan.Zero), node.Services, AgentJson.Read<GuessOrder>(body))),
            ("POST", ["trial"]) when AgentJson.Read<TrialOrder>(body) is var trial =>
                (200, await _guesses.Send(_operations.Here(trial.Limit), trial).ConfigureAwait(false)),
            ("POST", ["forms"]) =>
                (200, HandRequests.FormsOf(_operations.Here(TimeSpan.Zero), node.Services, AgentJson.Read<GuessOrder>(body))),
            ("GET", ["ready"]) => (200, node.IsReady),
            ("GET", ["has-host"]) => (200, node.Services is not null),
            ("GET", ["messages"]) when node.Messages is { } messages && long.TryParse(query("incarnation"), out var incarnation)
                && long.TryParse(query("read"), out var read) => (200, messages.StepsAfter(incarnation, read)),
            _ when node.System is null => Refusal(503, $"{node.Config.Node} is starting."),
            _ => await RouteOfMember(node.System, method, path, query, body).ConfigureAwait(false),
        };
    }

    /// <summary>A method of its own, because it cannot be compiled in a program that has Akka without Akka.Cluster.</summary>
    private async Task<(int, object?)> RouteOfMember(
        Akka.Actor.ExtendedActorSystem system, string method, string path, Func<string, string?> query, string body)
    {
        var links = node.Links.All;
        return (method, path.Split('/')) switch
        {
            ("GET", ["status"]) => (200, node.Status()),
            ("GET", ["links"]) => (200, links.Select(link => link.Status())),
            ("GET", ["faults"]) => (200, new
            {
                Version = node.FaultsVersion,
                Rules = links.SelectMany(link => link.Counts()).Concat(HitsOfPlugins().Select(one => new { one.Rule, To = "", one.Hit })),
                Lines = Array.Empty<object>(),
                LostInCuts = links.Sum(link => link.Lost),
            }),
            ("GET", ["live"]) => (200, Array.Empty<object>()),
            ("GET", ["patience"]) => (200, JudgedEvents.PatienceOf(node.Cluster)),
            ("GET", ["has-journal"]) =>
                (200, node.Journal.WasCalled || AkkaSettings.UserConfigOf(system.Settings).HasPath("akka.persistence.journal")),
            ("GET", ["regions-registered"]) => (200, await ShardRegions.AreRegistered(system).ConfigureAwait(false)),
            ("GET", ["min-size"]) => (200, node.MinSize()),
            ("POST", ["stored"]) => (200, await StoredData.Read(system, AgentJson.Read<StoredId>(body)).ConfigureAwait(false)),
            ("GET", ["breakers"]) => (200, CircuitBreakers.LongestPause(system.Settings.Config)),
            ("GET", ["akka", var question]) => node.View.Answer(question, query) is { } answer
                ? (200, answer)
                : Refusal(404, "It has no such actor."),
            ("POST", ["akka", "crash"]) => (200, node.View.Crash(query("path") ?? "")),
            ("POST", ["cluster", var verb]) => Change(verb, AgentJson.Read<Member>(body).Node, query("incarnation")),
            _ => Refusal(404, "An application's node has no such route."),
        };
    }

    /// <summary>By the keys of the lab's <c>NodeFacts</c>.</summary>
    private (string Rule, long Hit)[] HitsOfPlugins() =>
    [
        ($"journal {Twins.PlaceOf(node.Config.Node)}", node.Journal.Struck), ("plugin RejectedWrites", node.Journal.Rejected),
        ("plugin SlowSnapshots", node.Snapshots.Struck), ("plugin SlowQueries", node.Queries.Struck),
    ];

    private (int, object?) Change(string verb, string? other, string? incarnation)
    {
        var cluster = node.Cluster;
        var address = node.AddressOf(other ?? "");
        Action? change = verb switch
        {
            "leave" => () => cluster.Leave(cluster.SelfAddress),
            "found" when incarnation == $"{node.Config.Incarnation}" => () => cluster.Join(cluster.SelfAddress),
            "join" when address is not null => () => cluster.Join(address),
            "down" when address is not null => () => cluster.Down(address),
            _ => null,
        };
        change?.Invoke();
        return change is null ? Refusal(404, "The lab has no such node or incarnation.") : (202, new { verb });
    }

    private sealed record Member(string? Node);
}
