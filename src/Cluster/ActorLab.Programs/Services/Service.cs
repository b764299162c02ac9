using System.Text.Json.Nodes;

namespace ActorLab.Programs;

/// <summary>A party that the lab plays for the nodes. One thread calls it.</summary>
public abstract class Service
{
    private const int NotSupported = 10;

    /// <summary>Those that every cluster has, by their names.</summary>
    public static Dictionary<string, Service> All(long seed) => new()
    {
        ["lin-kv"] = new LinearizableStore(),
        ["seq-kv"] = new SequentialStore(new Random((int)seed)),
        ["lww-kv"] = new LastWriteWinsStore(new Random((int)seed)),
        ["lin-tso"] = new TimestampOracle(),
    };

    /// <returns>The answer, without <c>in_reply_to</c>.</returns>
    public abstract JsonObject Answer(string caller, string type, JsonObject request);

    internal static JsonObject Error(int code, string text) => new() { ["type"] = "error", ["code"] = code, ["text"] = text };

    internal static JsonObject Unsupported(string known) => Error(NotSupported, $"this service only knows {known}");

    private sealed class TimestampOracle : Service
    {
        private long _next;

        public override JsonObject Answer(string caller, string type, JsonObject request) =>
            type == "ts" ? new() { ["type"] = "ts_ok", ["ts"] = _next++ } : Unsupported("ts");
    }
}
