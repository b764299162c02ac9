using System.Text;
using System.Text.Json.Nodes;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

/// <summary>A workload's history without processes: operations that are written down, or drawn and answered by a function.</summary>
internal sealed class Played(WorkloadOptions options)
{
    private readonly List<HistoryOperation> _operations = [];

    public ProgramWorkload Workload { get; } = ProgramWorkloads.Of(options);

    public History History => new([.. _operations]);

    public RunResult Result
    {
        get
        {
            var history = History;
            return new(0, history, [], 0, null, [.. Workload.Judges.Select(judge => judge(history, default))]);
        }
    }

    public static CallEnd Answer(Call call, string body) =>
        call.Read(new NodeAnswer(call.Client.Node.Name, NodeAnswer.Done, Bodies.Read(Encoding.UTF8.GetBytes(body))));

    public static JsonObject RequestOf(Call call) => (JsonObject)call.Request.Body!;

    /// <summary>Draws until there is a request of this type.</summary>
    public Call Next(string type) => Enumerable.Range(0, 10_000)
        .Select(i => Workload.Next(Workload.Clients[i % Workload.Clients.Count], i, 0, 1))
        .First(call => (string?)RequestOf(call)["type"] == type);

    /// <param name="count">How many operations, one after the other.</param>
    /// <param name="node">From a request to the body of its answer; null for a timeout.</param>
    public async Task<Played> Play(int count, Func<JsonObject, string?> node)
    {
        for (var i = 0; i < count; i++)
        {
            await Send(Workload.Next(Workload.Clients[i % Workload.Clients.Count], i, 0, 1));
        }

        await (Workload.End.ReadLast?.Invoke(Send, default) ?? Task.CompletedTask);
        return this;

        Task<HistoryOperation> Send(Call call)
        {
            var end = new CallEnd(Outcome.Unknown, null) { Then = call };
            while (end.Then is { } next)
            {
                end = node(RequestOf(next)) is { } body ? Answer(next, body) : new(Outcome.Unknown, null, "No answer.");
            }

            var at = 1_000L * _operations.Count;
            _operations.Add(new(call.Client, _operations.Count + 1, call.Command, at, at + 500, end.Outcome, end.Reply, end.Reason));
            Workload.Note(_operations[^1]);
            return Task.FromResult(_operations[^1]);
        }
    }

    /// <summary>An operation that succeeds, and takes a tenth of a millisecond.</summary>
    public Played Add(int client, double millis, object command, object? reply)
    {
        var at = (long)(millis * 1_000);
        _operations.Add(new(Workload.Clients[client], _operations.Count + 1, command, at, at + 100, Outcome.Ok, reply));
        return this;
    }

    /// <summary>An operation that times out.</summary>
    public Played Unanswered(int client, double millis, object command)
    {
        Add(client, millis, command, null);
        _operations[^1] = _operations[^1] with { Outcome = Outcome.Unknown, Reason = "No answer." };
        return this;
    }

    public Played Read(int client, double millis, ulong bits, bool isFinal = false) =>
        Add(client, millis, new PlainCall("read") { IsFinal = isFinal }, new PackedSet([bits], [], null));
}
