using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>A node's control port did not answer as it should; the sentence says why. Callers may go on with other nodes.</summary>
public sealed class NodeSilent(string sentence) : Exception(sentence)
{
    /// <summary>Nobody listened at its port: what it was to be asked cannot have taken effect.</summary>
    public bool NeverAsked { get; init; }
}

/// <summary>Talks to the control ports of the nodes.</summary>
/// <param name="controlPort">Of a node, on loopback.</param>
/// <param name="token">The lab's.</param>
public sealed class NodeClient(Func<string, int> controlPort, string token) : IDisposable
{
    /// <summary>How long a node may take for a question about itself.</summary>
    public static readonly TimeSpan AnswerLimit = TimeSpan.FromSeconds(2);

    /// <summary>How long it may take to begin with its trace: a busy node that is given up leaves a hole in what is saved.</summary>
    private static readonly TimeSpan TraceLimit = TimeSpan.FromSeconds(10);

    // No proxy may see the token, and no redirect may lead it elsewhere.
    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        UseProxy = false,
        AllowAutoRedirect = false,
        UseCookies = false,
        ConnectTimeout = TimeSpan.FromSeconds(2),
    })
    {
        Timeout = Timeout.InfiniteTimeSpan,
        DefaultRequestHeaders = { Authorization = new AuthenticationHeaderValue("Bearer", token) },
    };

    /// <summary>How far the clock of a node's machine is ahead of this one's. Traces are given in this machine's time.</summary>
    public Func<string, TimeSpan> ClockOffset { get; set; } = _ => TimeSpan.Zero;

    /// <summary>Whether a scenario's time was held at some moment of the last so long. Operations are then waited for beyond their limit.</summary>
    internal Func<TimeSpan, bool> WasTimeHeld { get; set; } = _ => false;

    /// <summary>Told of each status that a node gives.</summary>
    internal Action<string, NodeStatus>? HearsStatus { get; set; }

    /// <summary>Answers for nodes that have no control port; null where they have one. To all other questions such nodes are silent.</summary>
    internal IPipedNodes? Piped { get; init; }

    public void Dispose() => _http.Dispose();

    public async Task<NodeStatus> Status(string node, CancellationToken stopped)
    {
        var status = await Get<NodeStatus>(node, "status", stopped).ConfigureAwait(false);
        HearsStatus?.Invoke(node, status);
        return status;
    }

    public async Task<IReadOnlyList<LinkStatus>> Links(string node, CancellationToken stopped) =>
        Piped?.Links(node) ?? await Get<List<LinkStatus>>(node, "links", stopped).ConfigureAwait(false);

    public Task<LinkFaultStatus> LinkFaults(string node, CancellationToken stopped) =>
        Piped is not null ? Task.FromResult(Piped.LinkFaults(node)) : Get<LinkFaultStatus>(node, "faults", stopped);

    /// <summary>What the scenario's inspector says of a role.</summary>
    /// <param name="node">Where it is.</param>
    /// <param name="scenario">Of which scenario.</param>
    /// <param name="role">Which one.</param>
    /// <param name="stopped">The caller waits no longer.</param>
    /// <param name="withText">Whether its state is wanted as text too, which takes long for a large one.</param>
    public Task<RoleState> State(string node, string scenario, string role, CancellationToken stopped, bool withText = false) =>
        Get<RoleState>(node, $"scenarios/{scenario}/roles/{role}/state?text={(withText ? "true" : "false")}", stopped);

    /// <summary>What the live page shows of a node. A node tells its activity only once, so a late answer is waited for.</summary>
    public Task<List<Glimpse>> Glimpses(string node, bool onlyChanges, CancellationToken stopped) =>
        Piped?.IsReady(node) == true
            ? Task.FromResult<List<Glimpse>>([])
            : Get<List<Glimpse>>(node, onlyChanges ? "live?changes" : "live", stopped, TimeSpan.FromMinutes(1));

    /// <summary>Any question whose answer is an object.</summary>
    public Task<T> Read<T>(string node, string path, CancellationToken stopped) => Get<T>(node, path, stopped);

    /// <summary>Gives the node a fault plan; one that is older than the node's own changes nothing.</summary>
    /// <returns>The version that the node has then.</returns>
    public Task<long> Apply(string node, FaultPlan plan, CancellationToken stopped) =>
        Piped is not null ? Task.FromResult(Piped.Obey(plan)) : Put(node, "faults", FaultPlanJson.Of(plan), stopped);

    /// <summary>Tells the node what to run; a plan that is older than the node's own changes nothing.</summary>
    /// <returns>The version that the node has then.</returns>
    public Task<long> Run(string node, ScenarioPlans plans, CancellationToken stopped) =>
        Piped is not null ? Task.FromResult(Piped.Obey(plans)) : Put(node, "scenarios", plans, stopped);

    /// <summary>Lets the node's process end at a point of a role's turn.</summary>
    public Task CrashAt(string node, string scenario, CrashPoint point, CancellationToken stopped) =>
        Change(node, HttpMethod.Put, $"scenarios/{scenario}/crash-point", point, stopped);

    /// <summary>Lets the node leave the Akka cluster.</summary>
    public Task Leave(string node, CancellationToken stopped) =>
        Change(node, HttpMethod.Post, "cluster/leave", new { }, stopped);

    /// <summary>Lets this incarnation of the node found an Akka cluster.</summary>
    internal Task Found(string node, long incarnation, CancellationToken stopped) =>
        Change(node, HttpMethod.Post, $"cluster/found?incarnation={incarnation}", new { }, stopped);

    /// <summary>Lets a node that is in no cluster join that of another node.</summary>
    public Task Join(string asked, string node, CancellationToken stopped) =>
        Change(asked, HttpMethod.Post, "cluster/join", new DownCall(node), stopped);

    /// <summary>Lets one node declare another one gone from the Akka cluster.</summary>
    public Task Down(string asked, string node, CancellationToken stopped) =>
        Change(asked, HttpMethod.Post, "cluster/down", new DownCall(node), stopped);

    /// <summary>Any request: what the node answers to it, whatever its status is.</summary>
    /// <returns>The status, and the body where it is JSON.</returns>
    /// <exception cref="NodeSilent">There was no answer within the limit.</exception>
    public Task<(HttpStatusCode Status, JsonNode? Body)> Ask(
        string node, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped) =>
        Ask(node, method, path, body, limit, null, stopped);

    /// <summary>The same, with another <paramref name="limit"/> of patience each time that <paramref name="goesOn"/> says so.</summary>
    internal Task<(HttpStatusCode Status, JsonNode? Body)> Ask(
        string node, HttpMethod method, string path, object? body, TimeSpan limit, Func<TimeSpan, bool>? goesOn, CancellationToken stopped) =>
        Limited(node, limit, stopped, async token =>
        {
            using var request = Request(node, method, path, body);
            using var response = await _http.SendAsync(request, token).ConfigureAwait(false);
            return (response.StatusCode, await ReadJson(response, token).ConfigureAwait(false));
        }, goesOn);

    /// <summary>Moves the held time of a scenario on one node.</summary>
    internal Task<TimeView> MoveTime(string node, string scenario, TimeCall call, CancellationToken stopped) =>
        Piped?.MoveTime(node, call, stopped)
        ?? Send<TimeView>(node, HttpMethod.Post, $"scenarios/{scenario}/time", call, TraceLimit, stopped);

    /// <summary>
    /// Lines of the node's trace from an index on, not older than <paramref name="since"/>; with <paramref name="follow"/> they
    /// keep coming; with <paramref name="clocks"/> they tell what the clocks of their turns showed.
    /// </summary>
    public async IAsyncEnumerable<TraceLine> Trace(
        string node, long after, int limit, bool follow, [EnumeratorCancellation] CancellationToken stopped, DateTime? since = null,
        bool clocks = false)
    {
        var offset = ClockOffset(node);
        var oldest = since is { } moment ? $"&since={(long)(moment + offset - DateTime.UnixEpoch).TotalMicroseconds}" : "";
        using var request = Request(
            node, HttpMethod.Get, $"trace?after={after}&limit={limit}{oldest}{(follow ? "&follow=true" : "")}{(clocks ? "&clocks=true" : "")}", null);
        var response = await Limited(node, TraceLimit, stopped, token =>
            _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, token)).ConfigureAwait(false);
        using (response)
        {
            if (!response.IsSuccessStatusCode)
            {
                throw await Refusal(node, response, stopped).ConfigureAwait(false);
            }

            using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(stopped).ConfigureAwait(false));
            while (await ReadLine(reader, stopped).ConfigureAwait(false) is { } line)
            {
                if (line.Length > 0)
                {
                    var read = JsonSerializer.Deserialize<TraceLine>(line, NodeJson.Options)!;
                    yield return read with { At = read.At - (long)offset.TotalMicroseconds };
                }
            }
        }
    }

    private static async Task<string?> ReadLine(StreamReader reader, CancellationToken stopped)
    {
        try
        {
            return await reader.ReadLineAsync(stopped).ConfigureAwait(false);
        }
        catch (Exception e) when (e is IOException or HttpRequestException)
        {
            return null; // the node ended while it was followed
        }
    }

    private Task<T> Get<T>(string node, string path, CancellationToken stopped, TimeSpan? limit = null) =>
        Send<T>(node, HttpMethod.Get, path, null, limit ?? AnswerLimit, stopped);

    private Task<T> Send<T>(string node, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped) =>
        Limited(node, limit, stopped, async token =>
        {
            using var request = Request(node, method, path, body);
            using var response = await _http.SendAsync(request, token).ConfigureAwait(false);
            return response.IsSuccessStatusCode
                ? (await response.Content.ReadFromJsonAsync<T>(NodeJson.Options, token).ConfigureAwait(false))!
                : throw await Refusal(node, response, token).ConfigureAwait(false);
        });

    private Task Change(string node, HttpMethod method, string path, object body, CancellationToken stopped) =>
        Limited(node, AnswerLimit, stopped, async token =>
        {
            using var request = Request(node, method, path, body);
            using var response = await _http.SendAsync(request, token).ConfigureAwait(false);
            return response.IsSuccessStatusCode ? true : throw await Refusal(node, response, token).ConfigureAwait(false);
        });

    internal async Task<long> Put(string node, string path, object plan, CancellationToken stopped) =>
        (await Send<PlanTaken>(node, HttpMethod.Put, path, plan, AnswerLimit, stopped).ConfigureAwait(false)).Version;

    private HttpRequestMessage Request(string node, HttpMethod method, string path, object? body)
    {
        var port = Piped is null ? controlPort(node) : throw new NodeSilent($"{node} has no control port.") { NeverAsked = true };
        var request = new HttpRequestMessage(method, $"http://127.0.0.1:{port}/{path}");
        if (body is not null)
        {
            request.Content = JsonBody.Of(JsonSerializer.SerializeToUtf8Bytes(body, body.GetType(), NodeJson.RequestOptions));
        }

        return request;
    }

    private static async Task<T> Limited<T>(
        string node, TimeSpan limit, CancellationToken stopped, Func<CancellationToken, Task<T>> work, Func<TimeSpan, bool>? goesOn = null)
    {
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        try
        {
            var working = work(limited.Token);
            do
            {
                await ((Task)working).WaitAsync(limit, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            while (!working.IsCompleted && goesOn?.Invoke(limit) == true);

            await (working.IsCompleted ? Task.CompletedTask : limited.CancelAsync()).ConfigureAwait(false);
            return await working.ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new NodeSilent($"{node} did not answer within {Durations.Format(limit)}: is it paused, or busy?");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or SocketException)
        {
            // HttpClient does not wrap the error of a connection that is reset as soon as it is made.
            throw new NodeSilent($"{node} does not answer on its control port: is it down, or still starting?")
            {
                NeverAsked = e is HttpRequestException { HttpRequestError: HttpRequestError.ConnectionError },
            };
        }
        catch (JsonException e)
        {
            throw new NodeSilent($"{node} sent an invalid response ({e.Message}).");
        }
    }

    private static async Task<NodeSilent> Refusal(string node, HttpResponseMessage response, CancellationToken stopped)
    {
        var body = await ReadJson(response, stopped).ConfigureAwait(false);
        return new NodeSilent($"{node}: {SentenceOf(body) ?? $"its control port answered {(int)response.StatusCode}."}");
    }

    /// <summary>The <c>error</c> of a refusal.</summary>
    public static string? SentenceOf(JsonNode? body) =>
        body is JsonObject refusal && refusal["error"] is JsonValue value && value.TryGetValue<string>(out var sentence) ? sentence : null;

    private static async Task<JsonNode?> ReadJson(HttpResponseMessage response, CancellationToken stopped)
    {
        var bytes = await response.Content.ReadAsByteArrayAsync(stopped).ConfigureAwait(false);
        try
        {
            return bytes.Length == 0 ? null : JsonNode.Parse(bytes);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
