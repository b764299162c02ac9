using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One simulated process of a node, as the lab sees it.</summary>
internal sealed class SimulatedNode
{
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(2);

    private readonly bool _hasCluster;
    private readonly World _world = World.Current;
    private readonly List<TaskCompletionSource<NodeAnswer>> _asked = [];
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly LastWords _printed = new();
    private Exception? _uncaught;

    public SimulatedNode(AgentChannel channel, int incarnation, bool hasCluster)
    {
        (Channel, Incarnation, _hasCluster) = (channel, incarnation, hasCluster);
        Process.Ended += (_, uncaught) =>
        {
            _uncaught = uncaught;
            _asked.ToList().ForEach(asked => _world.Post(_world.Driver, () => asked.TrySetException(new NodeSilent($"{Name} ended."))));
            _ended.SetResult();
        };
    }

    public AgentChannel Channel { get; }

    public SimulatedProcess Process => Channel.Process;

    public string Name => Process.Name;

    public int Incarnation { get; }

    /// <summary>Neither dead nor paused.</summary>
    public bool IsRunning => Process is { IsDead: false, Held: null };

    /// <summary>Whether the lab has killed or stopped it, so that it stays down.</summary>
    public bool IsOrdered { get; set; }

    /// <summary>Whether an orchestrator has taken it away, so that not even the healing starts it.</summary>
    public bool IsRetired { get; set; }

    /// <summary>The build that it runs.</summary>
    public required Application Build { get; init; }

    /// <inheritdoc cref="SimulatedCluster.WatchOrder"/>
    public Func<string, OperationOrder, Action<NodeAnswer>?>? Watch { get; init; }

    /// <summary>Why the cluster ends it; null unless it does.</summary>
    public string? Cause { get; set; }

    /// <summary>See <see cref="AgentEventKind.ServiceFailed"/>; null if no service has failed.</summary>
    public string? ServiceFailure { get; set; }

    /// <summary>Whether it has been seen in a cluster.</summary>
    public bool HasJoined { get; set; }

    /// <summary>Whether its program has built a generic host.</summary>
    public bool HasHost => (bool?)Peek("GET", "has-host") == true;

    /// <summary>Whether a fault has met its start, and it is not ready yet.</summary>
    public bool HasTroubledStart { get; private set; }

    /// <summary>The last line that it has printed, but for those of a stack trace.</summary>
    public string LastLine
    {
        get;
        set
        {
            _printed.Add(value);
            if (!LastWords.IsOfStack(value))
            {
                field = value;
            }
        }
    } = "";

    /// <inheritdoc cref="CircuitBreakers.LongestPause"/>
    public TimeSpan Breakers => Peek("GET", "breakers") is { } time ? AgentJson.Read<TimeSpan>(time.ToJsonString()) : TimeSpan.Zero;

    public Task Ended => _ended.Task;

    /// <exception cref="NodeSilent">It does not answer.</exception>
    public async Task<NodeAnswer> Ask(NodeRequest request, CancellationToken stopped)
    {
        var told = request.Body is OperationOrder watched ? Watch?.Invoke(Name, watched) : null;
        if (Process.IsDead || Channel.Serve is not { } serve)
        {
            var down = new NodeSilent($"{Name} is not running.") { NeverAsked = true };
            told?.Invoke(NodeAnswer.Silent(Name, down) with { Status = NodeAnswer.SurelyNotDone });
            throw down;
        }

        var answer = new TaskCompletionSource<NodeAnswer>();
        var body = request.Body is null ? "" : AgentJson.Write(request.Body);
        _asked.Add(answer);
        _world.As(Process, () => _world.Cause = request.Body is OperationOrder order ? _world.Acts?.Add(RootOf(order)) : null);
        _world.Post(Process, async () =>
        {
            var (status, json) = await serve(request.Body is null ? "GET" : "POST", request.Path, body).ConfigureAwait(false);
            _world.Log.Mix(status == NodeAnswer.Done && request.Body is not null ? json : "");
            _world.Post(_world.Driver, () => answer.TrySetResult(new NodeAnswer(Name, status, JsonNode.Parse(json))));
        });
        _world.Cause = null;
        try
        {
            return await answer.Task.WaitAsync(request.Limit + Slack, stopped).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw new NodeSilent($"{Name} did not answer in time.");
        }
        finally
        {
            _asked.Remove(answer);
            told?.Invoke(answer.Task.IsCompletedSuccessfully
                ? answer.Task.Result
                : NodeAnswer.Silent(Name, new($"{Name} did not answer.")));
        }
    }

    /// <summary>For a process that has not come up. Use it with the hooks off.</summary>
    /// <param name="refused">The addresses that the application has tried in vain.</param>
    public StartAdvice Advice(IEnumerable<string> refused) =>
        new(Build, Name, $"{_uncaught ?? (object)_printed}") { Refused = refused, IsSimulated = true };

    public void Kill()
    {
        IsOrdered = true;
        Process.Exit(SimulatedProcess.Killed);
    }

    /// <summary>Sends SIGTERM, and kills it after the grace.</summary>
    public async Task Stop(TimeSpan grace)
    {
        if (!IsOrdered && grace > TimeSpan.Zero)
        {
            IsOrdered = true;
            _world.Post(Process, Process.Terminate);
        }

        await Ended.WaitAsync(grace).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Kill();
    }

    /// <summary>Waits until its host has started all its services.</summary>
    /// <returns>False if it has ended, or the time has run out.</returns>
    public async Task<bool> AwaitReady(TimeSpan limit)
    {
        for (var until = _world.Now + limit; _world.Now < until && !Process.IsDead;)
        {
            await Task.Delay(250).ConfigureAwait(false);
            if ((bool?)Peek("GET", "ready") == true)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Sets <see cref="HasTroubledStart"/> until it is ready, or the time has run out.</summary>
    /// <param name="limit">How long a start may take.</param>
    /// <param name="needsHost">Whether its program builds a generic host, and so is still starting while it has none.</param>
    public async Task ExcuseStart(TimeSpan limit, bool needsHost)
    {
        if (HasTroubledStart)
        {
            return;
        }

        while (!Process.IsDead && _world.Now < Process.StartedAt + limit
            && ((bool?)Peek("GET", "ready") != true || (needsHost && !HasHost)))
        {
            HasTroubledStart = true;
            await Task.Delay(250).ConfigureAwait(false);
        }

        HasTroubledStart = false;
    }

    /// <summary>Calls a route that answers at once, without a step, so also during a pause.</summary>
    /// <returns>Null if the node is dead, or has no actor system yet.</returns>
    public JsonNode? Peek(string method, string path, object? body = null) =>
        AskNow(method, path, body) is { Status: >= 200 and < 300 } answer ? answer.Body : null;

    /// <summary>Like <see cref="Peek"/>, with the reason if it fails.</summary>
    public NodeAnswer AskNow(string method, string path, object? body)
    {
        var answer = (Status: 503, Json: """{ "error": "It is not running." }""");
        if (!Process.IsDead && Channel.Serve is { } serve)
        {
            _world.As(Process, () => answer = serve(method, path, AgentJson.Write(body)).Result);
        }

        return new NodeAnswer(Name, answer.Status, JsonNode.Parse(answer.Json));
    }

    /// <summary>Its member's status, or null; and whether its host has started. A program without a cluster is up once it runs.</summary>
    public (string? Member, bool HasStarted) Status() => Peek("GET", _hasCluster ? "status" : "ready") switch
    {
        null => (null, false),
        JsonObject status => ((string?)status["clusterStatus"], (bool)status["roles"]![0]!["running"]!),
        var isReady => ("Up", (bool)isReady),
    };

    private static Act RootOf(OperationOrder order) =>
        new(ActKind.Operation, $"{order.F} {order.Key} {(order.Value == 0 ? "" : order.Value)}".Replace("  ", " ").TrimEnd())
        {
            Sent = order,
        };
}
