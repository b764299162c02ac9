using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using ActorLab.Console;
using ActorLab.Controller;

namespace ActorLab.Programs;

/// <summary>The clients' end of the network: numbers their requests, and matches the answers. Safe for any thread.</summary>
public sealed class ClientDesk(Router router)
{
    private readonly ConcurrentDictionary<string, long> _numbers = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<(Party Client, long Number), TaskCompletionSource<byte[]>> _open = [];

    /// <summary>Sends a request, to which it adds <c>msg_id</c>.</summary>
    /// <param name="client">Such as <c>c3</c>; it exists from its first request on.</param>
    /// <param name="to">A node or a service.</param>
    /// <param name="body">With a <c>type</c>.</param>
    /// <param name="limit">How long to wait.</param>
    /// <param name="stopped">The caller waits no longer.</param>
    /// <param name="isFirst">It goes before all messages that wait, and the client numbers from 1 again.</param>
    /// <returns>The body of the answer, which may be an error.</returns>
    /// <exception cref="NodeSilent">No answer came in time.</exception>
    public async Task<JsonObject> Call(
        string client, Party to, JsonObject body, TimeSpan limit, CancellationToken stopped, bool isFirst = false)
    {
        var (from, type) = (router.Add(client, PartyKind.Client), $"{body["type"]}");
        var number = _numbers.AddOrUpdate(client, 1, (_, last) => isFirst ? 1 : last + 1);
        var answer = _open[(from, number)] = new TaskCompletionSource<byte[]>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            var request = (JsonObject)body.DeepClone();
            request["msg_id"] = number;
            router.Send(from, from, to, type, Bodies.Write(request), isFirst);
            return Bodies.Read(await answer.Task.WaitAsync(limit, stopped).ConfigureAwait(false))
                ?? throw new NodeSilent($"The answer of {to} to {type} has text that is not valid Unicode.");
        }
        catch (TimeoutException)
        {
            throw new NodeSilent($"{to} did not answer {type} within {Durations.Format(limit)}.");
        }
        finally
        {
            _open.TryRemove(KeyValuePair.Create((from, number), answer));
        }
    }

    /// <summary>Answers to requests that were given up are ignored.</summary>
    public void Hear(Party client, long inReplyTo, byte[] body) => _open.GetValueOrDefault((client, inReplyTo))?.TrySetResult(body);
}
