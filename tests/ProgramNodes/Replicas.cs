using System.Globalization;
using System.Text.Json.Nodes;

namespace ProgramNodes;

/// <summary>
/// Sets and counters. Each node has a list of the numbers that its own clients added, and sends every other node the part that it has not
/// acknowledged. A set is the union of all lists, and a counter their sum.
/// </summary>
internal sealed class Replicas
{
    private const int RetryMillis = 500;

    private readonly Node _node;
    private readonly string _variant;
    private readonly Dictionary<string, List<long>> _lists;
    private readonly Dictionary<string, int> _acknowledged;
    private readonly StreamWriter? _disk;
    private bool _isWaiting;

    private Replicas(Node node, string variant)
    {
        (_node, _variant) = (node, variant);
        (_lists, _acknowledged) = (node.Ids.ToDictionary(id => id, _ => new List<long>()), node.Others.ToDictionary(id => id, _ => 0));
        if (Node.FileNamed("numbers") is { } file)
        {
            foreach (var words in File.Exists(file) ? File.ReadLines(file).Select(line => line.Split(' ')) : [])
            {
                _lists[words[0]].Add(long.Parse(words[1], CultureInfo.InvariantCulture));
            }

            _disk = new StreamWriter(file, append: true) { AutoFlush = true };
        }

        Spread();
    }

    private List<long> Own => _lists[_node.Id];

    private IEnumerable<long> All => _lists.Values.SelectMany(list => list);

    public static Handler Set(Node node, string variant)
    {
        var (replicas, isBroadcast) = (new Replicas(node, variant), Environment.GetCommandLineArgs()[1] == "broadcast");
        return replicas.Serve(request => (long)(request["message"] ?? request["element"])!, () =>
        {
            var all = replicas.All.Concat(variant switch { "invents" => [-1], "doubles" => replicas.Own.Take(1), _ => [] });
            return new() { [isBroadcast ? "messages" : "value"] = Numbers(all) };
        });
    }

    public static Handler Counter(Node node, string variant)
    {
        if (variant == "seq-kv")
        {
            return CounterInStore(node);
        }

        var (replicas, reads) = (new Replicas(node, variant), 0);
        return replicas.Serve(
            request => variant == "unsigned" ? Math.Abs((long)request["delta"]!) : (long)request["delta"]!,
            () => new() { ["value"] = variant == "wild" && reads++ == 0 ? 1_000_000 : replicas.All.Sum() });
    }

    /// <summary>A read first writes something new, or the store might answer from an old version.</summary>
    private static Handler CounterInStore(Node node) => async (type, request, _) =>
    {
        await (type == "read" ? node.Insist("seq-kv", new() { ["type"] = "write", ["key"] = "now", ["value"] = $"{Guid.NewGuid()}" })
            : Task.CompletedTask);
        while (true)
        {
            var sum = (long?)(await node.Insist("seq-kv", new() { ["type"] = "read", ["key"] = "sum" }))["value"] ?? 0;
            if (type == "read")
            {
                return new() { ["value"] = sum };
            }

            var cas = new JsonObject
            {
                ["type"] = "cas",
                ["key"] = "sum",
                ["from"] = sum,
                ["to"] = sum + (long)request["delta"]!,
                ["create_if_not_exists"] = true,
            };
            if (await node.Call("seq-kv", cas) is var answer && (string?)answer?["type"] != "error")
            {
                return answer is null ? Node.Error(0, "seq-kv did not answer") : [];
            }
        }
    };

    private static JsonArray Numbers(IEnumerable<long> numbers) => new([.. numbers.Select(number => JsonValue.Create(number))]);

    private Handler Serve(Func<JsonObject, long> numberOf, Func<JsonObject> read) => (type, request, from) =>
    {
        if (type == "gossip" && !(_variant == "deaf" && _node.Id == _node.Ids[0]))
        {
            foreach (var number in request["numbers"]!.AsArray().Skip(_lists[from].Count - (int)request["start"]!))
            {
                Keep(from, (long)number!);
            }
        }
        else if (type is "add" or "broadcast")
        {
            Keep(_node.Id, numberOf(request));
            Spread();
        }

        return Task.FromResult(type == "read" ? read() : []);
    };

    private void Keep(string origin, long number)
    {
        _lists[origin].Add(number);
        _disk?.Write($"{origin} {number}\n");
    }

    /// <summary>Waiting collects more numbers for each message.</summary>
    private async void Spread()
    {
        if (_isWaiting || _variant == "silent" || Own.Count == 0)
        {
            return;
        }

        _isWaiting = true;
        await Task.Delay(_variant == "thrifty" ? 800 : 20);
        _isWaiting = false;
        await Task.WhenAll(_node.Others.Select(other => Tell(other, Own.Count)));
    }

    /// <summary>Goes on until it is acknowledged, or a later call has more to tell.</summary>
    private async Task Tell(string other, int count)
    {
        bool isAnswered;
        do
        {
            var start = Math.Min(_acknowledged[other], count);
            var gossip = new JsonObject { ["type"] = "gossip", ["start"] = start, ["numbers"] = Numbers(Own[start..count]) };
            isAnswered = (string?)(await _node.Call(other, gossip, RetryMillis))?["type"] == "gossip_ok" || _variant == "no-retry";
        }
        while (!isAnswered && Own.Count == count);

        _acknowledged[other] = Math.Max(_acknowledged[other], isAnswered ? count : 0);
    }
}
