using System.Collections.Concurrent;
using System.ComponentModel;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>
/// The processes of a user's program, the services, and the network between them. A supervisor says when nodes start and end.
/// </summary>
public sealed class ProgramCluster : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1);

    /// <summary>After so many ticks in which a node read nothing of what waited, it is told of.</summary>
    private const int DeafTicks = 5;

    private readonly UserProgram _program;
    private readonly ProgramWorkload _workload;
    private readonly ConcurrentDictionary<string, (ProgramProcess Process, Task<bool> Ready, CancellationToken Gone)> _lives = [];
    private readonly ConcurrentDictionary<Party, bool> _overflowed = [], _misused = [];

    public ProgramCluster(UserProgram program, ProgramWorkload workload, Latency latency)
    {
        (_program, _workload) = (program, workload);
        Router = new Router(latency, workload.Options.Seed) { Scenario = workload.Options.Name };
        Clients = new ClientDesk(Router);
        Router.Overflowed += TellOverflow;
        Nodes = [.. workload.Options.Nodes.Select(node => Router.Add(node.Name, PartyKind.Node))];
        foreach (var (name, service) in Service.All(workload.Options.Seed))
        {
            var party = Router.Add(name, PartyKind.Service);
            var inbox = Router.Open(party);
            _ = ProgramProcess.OnThread(name, () => Router.Serve(inbox, message => Answer(service, message), () => { }));
        }
    }

    /// <summary>Told at once, on any thread. An exit is the supervisor's to tell.</summary>
    public event Action<Mishap>? Noted;

    /// <summary>Told of a node and each line of its log, if it is set before that node starts.</summary>
    public Action<string, string>? Logged { get; set; }

    /// <summary>The folder of a node, which survives its kills. It is made when the node starts.</summary>
    public required Func<string, string> FolderOf { get; init; }

    /// <summary>The file that gets a node's standard error.</summary>
    public required Func<string, string> LogOf { get; init; }

    /// <summary>How long a process may take to answer <c>init</c>.</summary>
    public TimeSpan InitLimit { get; init; } = TimeSpan.FromSeconds(10);

    public Router Router { get; }

    public ClientDesk Clients { get; }

    public IReadOnlyList<Party> Nodes { get; }

    /// <summary>Starts a process, which then gets <c>init</c>. It fits <see cref="Supervisor.Elsewhere"/>.</summary>
    /// <exception cref="CommandFailed">The program cannot be started.</exception>
    public Task<INodeProcess> Start(string name, Action<int, long> ended)
    {
        var (node, folder) = (Router.Find(name)!, FolderOf(name));
        try
        {
            Directory.CreateDirectory(folder);
            var started = ProcessGroups.Start(_program, folder);
            var log = new NodeLog(node, LogOf(name), Router.Journal, Note) { Heard = Logged is { } tell ? line => tell(name, line) : null };

            // The request is the first in the inbox before anything is taken from there.
            var (gone, process) = (new CancellationTokenSource(), new TaskCompletionSource<ProgramProcess>());
            Router.Open(node);
            var ready = Initialize(node, process.Task, gone.Token);
            process.SetResult(new ProgramProcess(
                started, node, Router, new NodeOutput(node, Router, Clients, Note), log, () => Cluster.ChildProcesses.End(started), ended));
            _lives[name] = (process.Task.Result, ready, gone.Token);
            _ = Watch(node, process.Task.Result, ready, gone);
            return Task.FromResult<INodeProcess>(process.Task.Result);
        }
        catch (Exception e) when (e is Win32Exception or IOException or UnauthorizedAccessException)
        {
            throw new CommandFailed($"{name} cannot be started: {e.Message}");
        }
    }

    /// <summary>Whether a node's last process has answered <c>init</c>; false once it cannot any more.</summary>
    public Task<bool> Ready(string node) => _lives.TryGetValue(node, out var life) ? life.Ready : Task.FromResult(false);

    public bool IsReady(string node) =>
        _lives.TryGetValue(node, out var life) && life is { Process.Alive: true, Ready: { IsCompletedSuccessfully: true, Result: true } };

    /// <summary>See <see cref="ProgramWorkload.Next"/>.</summary>
    /// <exception cref="NodeSilent">The node is down, or did not answer.</exception>
    public async Task<NodeAnswer> Ask(NodeId node, NodeRequest request, CancellationToken stopped)
    {
        if (!IsReady(node.Name))
        {
            throw new NodeSilent($"{node} is down, or still starting.") { NeverAsked = true };
        }

        // A client that waited for a dead process would have no time left for the next one.
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped, _lives[node.Name].Gone);
        try
        {
            var answer = Clients.Call(request.Path, Router.Find(node.Name)!, (JsonObject)request.Body!, request.Limit, over.Token);
            return new NodeAnswer(node.Name, NodeAnswer.Done, await answer.ConfigureAwait(false));
        }
        catch (OperationCanceledException) when (!stopped.IsCancellationRequested)
        {
            throw new NodeSilent($"{node} went down before it answered.");
        }
    }

    /// <summary>After the supervisor has ended the nodes.</summary>
    public void Dispose()
    {
        foreach (var party in Router.Parties)
        {
            Router.Close(party);
        }

    }

    private void Note(Mishap mishap) => Noted?.Invoke(mishap);

    private void Answer(Service service, Message message)
    {
        if (Bodies.Read(message.Body) is { } request)
        {
            var answer = service.Answer(message.Source.Name, message.Type, request);
            var number = request["msg_id"];
            answer["in_reply_to"] = number?.DeepClone();
            var body = Bodies.Write(answer);
            Router.Send(message.To, message.To, message.Source, $"{answer["type"]}", body);
            if (message.Source.Kind == PartyKind.Client && number is JsonValue value && value.TryGetValue<long>(out var whole))
            {
                Clients.Hear(message.Source, whole, body);
            }
        }
        else if (_misused.TryAdd(message.From, true))
        {
            Note(new Mishap(
                MishapKind.Warning, message.From.Name,
                $"{message.To} ignores a body that is not an object in valid Unicode, from {message.From}: "
                    + $"{Envelope.Quote(message.Body)}"));
        }
    }

    private async Task<bool> Initialize(Party node, Task<ProgramProcess> started, CancellationToken gone)
    {
        var init = new JsonObject
        {
            ["type"] = "init",
            ["node_id"] = node.Name,
            ["node_ids"] = new JsonArray([.. Nodes.Select(one => (JsonNode)one.Name)]),
        };
        foreach (var request in new[] { init, _workload.SetUpFor(new NodeId(node.Name)) }.OfType<JsonObject>())
        {
            var (client, type) = ($"c{Nodes.Index().First(one => one.Item == node).Index}", $"{request["type"]}");
            var answer = Clients.Call(client, node, request, Timeout.InfiniteTimeSpan, gone, isFirst: request == init);
            var process = await started.ConfigureAwait(false);
            for (var left = InitLimit; !answer.IsCompleted && left > TimeSpan.Zero; left -= process.Paused ? TimeSpan.Zero : Tick)
            {
                await ((Task)answer).WaitAsync(Tick, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }

            var why = answer.IsCanceled ? ""
                : !answer.IsCompletedSuccessfully ? $"did not answer {type} within {Durations.Format(InitLimit)}: {WhySilent(process)}."
                : $"{answer.Result["type"]}" != $"{type}_ok"
                    ? $"answered {type} with {Envelope.Quote(Bodies.Write(answer.Result))}, not {type}_ok."
                : null;
            if (why is not null)
            {
                if (why.Length > 0)
                {
                    Note(new Mishap(MishapKind.Start, node.Name, $"{node} {why}"));
                }

                return false;
            }
        }

        return true;
    }

    private static string WhySilent(ProgramProcess process) =>
        process.Input.Progress.IsBehind ? "it does not read its standard input"
        : process.Lines.Unfinished > 0 ? "what it wrote does not end with a newline"
        : "it has read the request; does it answer on standard output, with in_reply_to, and flush?";

    /// <summary>Until the process ends: tells once if it stops reading.</summary>
    private async Task Watch(Party node, ProgramProcess process, Task ready, CancellationTokenSource gone)
    {
        var (read, ticks) = (0L, 0);
        while (await Task.WhenAny(process.Exited, Task.Delay(Tick)).ConfigureAwait(false) != process.Exited && ticks < DeafTicks)
        {
            var now = process.Input.Progress;
            (read, ticks) = (now.Read, now.IsBehind && now.Read == read && ready.IsCompleted && !process.Paused ? ticks + 1 : 0);
            if (ticks == DeafTicks && IsReady(node.Name))
            {
                Note(new Mishap(MishapKind.Warning, node.Name, $"{node} has not read its standard input for {DeafTicks} s: is it stuck?"));
            }
        }

        await process.Exited.ConfigureAwait(false);
        await gone.CancelAsync().ConfigureAwait(false);
    }

    /// <summary>What a paused node cannot take is lost, as in a full socket.</summary>
    private void TellOverflow(Message message)
    {
        if (!(_lives.TryGetValue(message.To.Name, out var life) && life.Process.Paused) && _overflowed.TryAdd(message.To, true))
        {
            Note(new Mishap(
                MishapKind.Protocol, message.To.Name,
                $"{Router.MaxWaitingBytes >> 20} MiB of messages wait: {message.To} does not read as fast as {message.From} writes."));
        }
    }
}
