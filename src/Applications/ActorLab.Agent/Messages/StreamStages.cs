using System.Collections;

namespace ActorLab.Agent;

/// <summary>Reads the stages of a running stream. It names no type of Akka.Streams, because a program may not have that package.</summary>
internal static class StreamStages
{
    private const int MaxStages = 16;

    /// <summary>The bit in a connection's state that says that its outlet may push.</summary>
    private const int OutReady = 8;

    /// <param name="interpreter">The actor that runs the stream.</param>
    /// <returns>Each stage comes before those that it feeds.</returns>
    public static StreamStage[] Of(object? interpreter)
    {
        var shell = (Inspected.StreamShells.Peek(interpreter) as IEnumerable)?.Cast<object>().FirstOrDefault();
        if (Inspected.StreamLogics.Peek(shell) is not object[] logics
            || Inspected.StreamConnections.Peek(shell) is not object?[] connections
            || Inspected.StreamParts.Peek(Inspected.StreamAssembly.Peek(shell)) is not object[] parts)
        {
            return [];
        }

        var links = connections.OfType<object>().Select(connection => (
            From: Inspected.ConnectionSource.Peek(connection), To: Inspected.ConnectionTarget.Peek(connection),
            HasDemand: Inspected.ConnectionState.Peek(connection) is int state && (state & OutReady) != 0)).ToList();
        var ordered = new List<object>();
        foreach (var logic in logics)
        {
            AddAfterItsSources(logic);
        }

        return
        [
            .. ordered.Take(MaxStages).Select(logic =>
            {
                var (buffered, capacity) = BufferOf(logic);
                var name = NameOf(parts[Array.FindIndex(logics, other => other == logic)]);
                return new StreamStage(name, links.Exists(link => link.From == logic && link.HasDemand), buffered, capacity);
            }),
        ];

        void AddAfterItsSources(object logic, int depth = 0)
        {
            // The depth ends a cycle.
            foreach (var (from, _, _) in links.Where(link => link.To == logic && depth < MaxStages))
            {
                if (Array.Exists(logics, other => other == from) && !ordered.Exists(other => other == from))
                {
                    AddAfterItsSources(from!, depth + 1);
                }
            }

            if (!ordered.Exists(other => other == logic))
            {
                ordered.Add(logic);
            }
        }
    }

    private static string NameOf(object part)
    {
        var stage = ObjectText.FieldsOf(part).FirstOrDefault(field => field.Name == "Stage").Value ?? part;
        return ObjectText.NameOf(stage.GetType());
    }

    private static (int Buffered, int Capacity) BufferOf(object logic)
    {
        var buffer = ObjectText.FieldsOf(logic).Select(field => field.Value)
            .FirstOrDefault(value => value?.GetType() is { Namespace: "Akka.Streams.Implementation" } type
                && type.GetInterface("IBuffer`1") is not null);
        var face = buffer?.GetType().GetInterface("IBuffer`1");
        return (face?.GetProperty("Used")?.GetValue(buffer) as int? ?? 0, face?.GetProperty("Capacity")?.GetValue(buffer) as int? ?? 0);
    }
}
