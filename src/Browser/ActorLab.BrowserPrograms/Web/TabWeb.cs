using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Carries HTTP requests to the <see cref="TabServer"/> of a node. A request waits while its link is cut or its server is paused, is
/// refused by a node that is down, and fails if that node dies before it answers. An address names a node, as <c>http://n2</c> does, or a
/// port on <c>localhost</c>, where the asking process comes first, or a <see cref="TabService"/>.
/// </summary>
/// <param name="cluster">Has the faults.</param>
/// <param name="processes">The newest of each node.</param>
/// <param name="program">Its description has the services.</param>
internal sealed class TabWeb(LiveCluster cluster, OrderedDictionary<string, ProgramProcess> processes, LoadedProgram program) : IRequestHost
{
    private static readonly TimeSpan Latency = TimeSpan.FromMilliseconds(1);

    /// <summary>How often a request that waits looks for a healed link or a dead server.</summary>
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private readonly TabNodes _nodes = new(cluster, processes.GetValueOrDefault);
    private readonly List<object> _loads = [];
    private readonly Dictionary<System.Reflection.Assembly, RequestForm[]> _forms = [];
    private long _requests;

    /// <summary>By their hosts.</summary>
    public Dictionary<string, TabService> Services { get; } = (program.Manifest is null ? [] : program.CreateDescription().Services)
        .ToDictionary(handler => handler.Host, handler => new TabService(handler, cluster));

    public int Loads => _loads.Count;

    /// <summary>Those of a program stay while its nodes are down.</summary>
    public RequestForm[] Forms
    {
        get
        {
            foreach (var process in processes.Values.Where(process => process.Agent.Server is not null))
            {
                _forms.TryAdd(process.Start.Program, process.Agent.Server!.Forms);
            }

            return [.. _forms.Values.SelectMany(forms => forms)];
        }
    }

    /// <summary>Its inner exception tells <see cref="BrowserGaps"/> that the program is not at fault.</summary>
    public static HttpRequestException Unreachable(Uri address) =>
        new($"{address.Authority} cannot be reached.", new PlatformNotSupportedException($"{address.Host} is outside the tab."));

    public async Task<HttpResponseMessage> Fetch(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var client = ProgramProcess.Current!;
        var address = request.RequestUri!;
        if (Services.TryGetValue(address.IdnHost, out var service))
        {
            return await FetchFrom(service, client.Name, request, cancellationToken).ConfigureAwait(false);
        }

        var node = NodeAt(address, client) ?? throw Refused(address);
        await Cross(client.Name, node, cancellationToken).ConfigureAwait(false);
        var process = processes[node];
        var server = Serves(process) ? process.Agent.Server! : throw Refused(address);

        // The test server disposes of a request's content, which a redirect needs again.
        using var copy = await CopyOf(request, cancellationToken).ConfigureAwait(false);
        var owner = cluster[node].Process;
        var aborted = new CancellationTokenSource();
        using var giveUp = cancellationToken.Register(() => cluster.Loop.Post(owner, new Action(aborted.Cancel)));
        var answer = AnswerOf(owner, () => server.Answer(copy, aborted.Token));
        while (await Task.WhenAny(answer, Task.Delay(Poll, cancellationToken)).ConfigureAwait(false) != answer)
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (process.HasEnded)
            {
                throw EndedEarly();
            }
        }

        await Cross(node, client.Name, cancellationToken).ConfigureAwait(false);
        var response = await answer.ConfigureAwait(false);
        response.RequestMessage = request;
        return response;
    }

    public string Asked(string? node) => cluster.Asked(node ?? processes.Values.FirstOrDefault(Serves)?.Name).Name;

    public async Task<NodeAnswer> Send(string name, string verb, HandRequest request)
    {
        var order = RequestCommands.OrderOf(verb, request, ++_requests);
        try
        {
            return await _nodes.Ask(new NodeId(cluster[name].Host?.Name ?? name), new("operations", order, order.Limit), default)
                .ConfigureAwait(false);
        }
        catch (NodeSilent silent)
        {
            return NodeAnswer.Silent(name, silent);
        }
    }

    public void Repeat(string like, string verb, HandRequest request, int rate)
    {
        var load = new object();
        var asked = processes[cluster[like].Host?.Name ?? like].Start.Program;
        _loads.Add(load);
        SendNext(turn: 0);

        void SendNext(int turn)
        {
            if (_loads.Contains(load))
            {
                var serving = processes.Values.Where(process => process.Start.Program == asked && Serves(process)).ToList();
                _ = Send(serving.Count == 0 ? like : serving[turn % serving.Count].Name, verb, request);
                cluster.Loop.After(TimeSpan.FromSeconds(1) / rate, cluster.Loop.Driver, () => SendNext(turn + 1));
            }
        }
    }

    public void EndLoads() => _loads.Clear();

    private static bool Serves(ProgramProcess process) => process is { HasEnded: false, Agent.Server.HasStopped: false };

    private static HttpRequestException Refused(Uri address) =>
        new(HttpRequestError.ConnectionError, $"Connection refused ({address.Host}:{address.Port})");

    private static HttpRequestException EndedEarly() => new(HttpRequestError.ResponseEnded, "The response ended prematurely.");

    private static async Task<HttpRequestMessage> CopyOf(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var copy = new HttpRequestMessage(request.Method, request.RequestUri);
        request.Headers.ToList().ForEach(header => copy.Headers.TryAddWithoutValidation(header.Key, header.Value));
        if (request.Content is { } content)
        {
            copy.Content = new ByteArrayContent(await content.ReadAsByteArrayAsync(cancellationToken).ConfigureAwait(false));
            content.Headers.ToList().ForEach(header => copy.Content.Headers.TryAddWithoutValidation(header.Key, header.Value));
        }

        return copy;
    }

    /// <summary>A service works in the lab's own process, which no fault of a node strikes.</summary>
    private async Task<HttpResponseMessage> FetchFrom(
        TabService service, string client, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        await Task.Delay(Latency, cancellationToken).ConfigureAwait(false);
        if (!service.Accepts(request.RequestUri!))
        {
            throw Refused(request.RequestUri!);
        }

        using var copy = await CopyOf(request, cancellationToken).ConfigureAwait(false);
        var answer = AnswerOf(cluster.Loop.Driver, () => service.Answer(client, copy));
        var response = await answer.WaitAsync(cancellationToken).ConfigureAwait(false) ?? throw EndedEarly();
        await Task.Delay(Latency, cancellationToken).ConfigureAwait(false);
        response.RequestMessage = request;
        return response;
    }

    /// <returns>Null if no process has ever listened at that port of this machine.</returns>
    private string? NodeAt(Uri address, ProgramProcess client)
    {
        if (!address.IsLoopback)
        {
            return processes.ContainsKey(address.Host) ? address.Host : throw Unreachable(address);
        }

        var listeners = processes.Values.Prepend(client)
            .Where(process => process.Agent.Server?.Addresses.Any(own => own.Port == address.Port) == true);
        return listeners.OrderByDescending(Serves).FirstOrDefault()?.Name;
    }

    /// <summary>The server works in its own process, and the client goes on in its own.</summary>
    private Task<TResponse> AnswerOf<TResponse>(LoopProcess owner, Func<Task<TResponse>> serve)
    {
        var loop = cluster.Loop;
        var client = loop.Process;
        var answer = new TaskCompletionSource<TResponse>();
        loop.Post(owner, new Action(() => serve().ContinueWith(
            ended => loop.Post(client, new Action(() => answer.SetFromTask(ended))), TaskScheduler.Default)));
        return answer.Task;
    }

    /// <summary>TCP sends again until the link carries both ways.</summary>
    private async Task Cross(string from, string to, CancellationToken cancellationToken)
    {
        if (from != to)
        {
            await Task.Delay(Latency, cancellationToken).ConfigureAwait(false);
        }

        while (cluster.InForce.Cuts.Any(cut => (cut.From.Name, cut.To.Name) == (from, to) || (cut.From.Name, cut.To.Name) == (to, from)))
        {
            await Task.Delay(Poll, cancellationToken).ConfigureAwait(false);
        }
    }
}
