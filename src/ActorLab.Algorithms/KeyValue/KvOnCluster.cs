using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>What the algorithms that carry the key-value store have in common on a cluster.</summary>
public static class KvOnCluster
{
    public static bool Reads(object command) => KvStore.Instance.AccessOf((KvCommand)command) != Access.Write;

    /// <summary>Why a command is not even tried; null when it is.</summary>
    public static OperationAnswer? Refusal(KvCommand command) => KvLimits.Refusal(command) is { } sentence
        ? OperationAnswer.Error(IsTooLarge(command) ? 413 : 400, sentence)
        : null;

    public static OperationAnswer Answer(object reply) => (KvReply)reply switch
    {
        KvReply.Found found => Ok(("value", found.Value)),
        KvReply.Missing => OperationAnswer.Error(404, "There is no such key."),
        KvReply.Done => Ok(("done", true)),
        KvReply.Deleted deleted => Ok(("existed", deleted.Existed)),
        KvReply.Appended appended => Ok(("bytes", appended.Bytes)),
        KvReply.Swapped => Ok(("swapped", true)),
        KvReply.Differs differs => new OperationAnswer(409, new JsonObject
        {
            ["error"] = differs.Actual is null ? "There is no such key." : "The key does not have the expected value.",
            ["actual"] = differs.Actual,
        }),
        KvReply.Page page => OperationAnswer.Ok(new JsonObject
        {
            ["pairs"] = new JsonArray([.. page.Pairs.Select(pair => new JsonObject { ["key"] = pair.Key, ["value"] = pair.Value })]),
            ["next"] = page.Next,
        }),
        KvReply.TooLarge tooLarge => OperationAnswer.Error(413, tooLarge.Reason),
        _ => throw new InvalidOperationException($"The key-value store has no text for {reply.GetType().Name}."),
    };

    /// <summary>What a client of a replicated store says of itself.</summary>
    public static Seq<Fact> ClientFacts(object state) => state is ClientState<KvCommand> client
        ?
        [
            new("leader", client.Leader?.Name ?? "unknown"),
            new("term", client.Term),
            new("session", client.Session == 0 ? "none" : client.Session),
            new("open writes", client.Writes.Count),
            new("open reads", client.Reads.Count),
        ]
        : [];

    private static OperationAnswer Ok((string Name, JsonNode Value) field) => OperationAnswer.Ok(new JsonObject { [field.Name] = field.Value });

    private static bool IsTooLarge(KvCommand command)
    {
        var (key, value, expected) = command switch
        {
            KvCommand.Put put => (put.Key, put.Value, null),
            KvCommand.Append append => (append.Key, append.Value, null),
            KvCommand.CompareAndSet cas => (cas.Key, cas.Value, cas.Expected),
            KvCommand.Get get => (get.Key, null, null),
            KvCommand.Delete delete => (delete.Key, null, null),
            KvCommand.Scan scan => (scan.From, null, null),
            _ => ("", null, (string?)null),
        };
        return Bytes(key) > KvLimits.MostKeyBytes || Bytes(value) > KvLimits.MostValueBytes || Bytes(expected) > KvLimits.MostValueBytes;
    }

    private static int Bytes(string? text) => text is null ? 0 : KvLimits.BytesOf(text);
}
