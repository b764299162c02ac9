using System.Buffers;
using System.Text.Json;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>Writes a history as JSON lines, one for each invocation and completion, without holding the text in memory.</summary>
public static class HistoryWriter
{
    /// <summary>The field of the first event that says how the history was judged, such as <c>isolation --level serializable</c>.</summary>
    public const string JudgeField = "judge";

    private const int ChunkBytes = 1 << 16;

    /// <summary>Writes the function, key and value of an event; false if it does not know the command.</summary>
    public delegate bool Words(Utf8JsonWriter json, HistoryOperation operation, bool isEnd);

    /// <param name="file">Where to.</param>
    /// <param name="history">
    /// Transactions and plain calls have a form here. Other commands are written as their text, and marked as unjudged.
    /// </param>
    /// <param name="judge">See <see cref="JudgeField"/>.</param>
    /// <param name="others">The form of further commands.</param>
    public static void Write(Stream file, History history, string? judge, Words? others = null)
    {
        var chunk = new ArrayBufferWriter<byte>(2 * ChunkBytes);
        using var json = new Utf8JsonWriter(chunk);
        foreach (var (at, isEnd, place) in EventsOf(history))
        {
            var operation = history.Operations[place];
            json.WriteStartObject();
            json.WriteNumber("time", at);
            json.WriteString("process", operation.Client.ToString());
            json.WriteNumber("op", operation.Number);
            json.WriteString(
                "type", !isEnd ? "invoke" : operation.Outcome switch { Outcome.Ok => "ok", Outcome.Failed => "fail", _ => "info" });
            if (others?.Invoke(json, operation, isEnd) != true)
            {
                WriteCommand(json, operation, isEnd);
            }

            if (isEnd && operation is { Outcome: not Outcome.Ok, Reason.Length: > 0 })
            {
                json.WriteString("reason", operation.Reason);
            }

            if (judge is not null)
            {
                json.WriteString(JudgeField, judge);
                judge = null;
            }

            json.WriteEndObject();
            json.Flush();
            json.Reset();
            chunk.Write("\n"u8);
            if (chunk.WrittenCount >= ChunkBytes)
            {
                file.Write(chunk.WrittenSpan);
                chunk.ResetWrittenCount();
            }
        }

        file.Write(chunk.WrittenSpan);
    }

    private static void WriteCommand(Utf8JsonWriter json, HistoryOperation operation, bool isEnd)
    {
        var isAnswer = isEnd && operation.Outcome == Outcome.Ok;
        switch (operation.Command)
        {
            case PlainCall call:
                json.WriteString("f", call.F);
                if (call.Key is not null)
                {
                    json.WriteString("key", call.Key);
                }

                json.WritePropertyName("value");
                PlainValue.Of(isAnswer ? operation.Reply : call.Value).WriteTo(json);
                if (call.IsFinal)
                {
                    json.WriteBoolean("final", true);
                }

                break;
            case Txn txn:
                json.WriteString("f", "txn");
                json.WriteStartArray("value");
                foreach (var step in (isAnswer ? (Txn)operation.Reply! : txn).Steps)
                {
                    var function = step.Kind switch { TxnStepKind.Read => "r", TxnStepKind.Write => "w", _ => "append" };
                    PlainValue.Of(new object?[] { function, step.Key, step.Elements.IsEmpty ? step.Value : step.Elements }).WriteTo(json);
                }

                json.WriteEndArray();
                break;
            default:
                json.WriteString("f", operation.Command.GetType().Name);
                json.WriteString("value", TextOf(isAnswer ? operation.Reply : operation.Command));
                json.WriteBoolean("unjudged", true);
                break;
        }
    }

    private static string? TextOf(object? value)
    {
        try
        {
            return value is null ? null : Canonical.Text(value);
        }
        catch (Exception error) when (error is NotSupportedException or ArgumentException or InvalidOperationException)
        {
            return value!.ToString(); // A user's command may have no canonical form.
        }
    }

    /// <summary>By time. At the same time invocations come first, so operations that share a moment still overlap.</summary>
    public static List<(long At, bool IsEnd, int Place)> EventsOf(History history)
    {
        var events = new List<(long At, bool IsEnd, int Place)>(2 * history.Operations.Count);
        foreach (var (place, operation) in history.Operations.Index())
        {
            events.Add((operation.InvokedAt, false, place));
            if (operation.CompletedAt is { } end)
            {
                events.Add((end, true, place));
            }
        }

        events.Sort();
        return events;
    }
}
