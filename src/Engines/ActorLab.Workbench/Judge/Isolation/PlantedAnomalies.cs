using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A minimal history for each anomaly, on keys and clients of its own.</summary>
internal static class PlantedAnomalies
{
    /// <summary>
    /// <c>wx1</c> writes or appends 1 to x, and <c>rx12</c> reads [1 2], or 2 from a register. Commas separate concurrent transactions, and
    /// a semicolon waits for them. A transaction begins with its client, and with ! if it aborts.
    /// </summary>
    private static readonly Dictionary<string, string> Scripts = new()
    {
        ["G0"] = "a wx1 wy1, b wx2 wy2, c rx12 ry21",
        ["G1a"] = "!a wx1, b rx1",
        ["G1b"] = "a wx1 wx2, b rx1",
        ["G1c"] = "a wx1 ry1, b wy1 rx1",
        ["lost-update"] = "a rx wx1, b rx wx2",
        ["G-single-item"] = "a wx1 wy1, b rx ry1",
        ["G-nonadjacent-item"] = "a wx1, b wy1, c rx1 ry, d rx ry1",
        ["G2-item"] = "a rx wy1, b ry wx1",
        ["G0-process"] = "a wx1; a wx2; b rx21",
        ["G0-realtime"] = "a wx1; b wx2; c rx21",
        ["G1c-process"] = "a rx1; a wx1",
        ["G1c-realtime"] = "a rx1; b wx1",
        ["G-single-item-process"] = "a wx1; a wx2; a rx1",
        ["G-single-item-realtime"] = "a wx1; b wx2; c rx1",
        ["G-nonadjacent-item-process"] = "a wx1, b wy1; a ry, b rx",
    };

    /// <summary>Registers cannot show G0: no read reveals the order of their writes.</summary>
    public static IEnumerable<string> NamesFor(bool registers) => Scripts.Keys.Where(name => !registers || !name.StartsWith("G0", StringComparison.Ordinal));

    public static void Plant(string name, bool registers, Action<Address, HistoryEvent> report)
    {
        foreach (var (number, phase) in Scripts[name].Split("; ").Index())
        {
            var completions = new List<(Address Client, HistoryEvent Event)>();
            foreach (var words in phase.Split(", ").Select(txn => txn.Split(' ')))
            {
                var (client, aborts) = (new Address(new NodeId($"{name}-{words[0][^1]}"), ""), words[0][0] == '!');
                var txn = new Txn([.. words.Skip(1).Select(word => StepOf(word[0], $"{name}-{word[1]}", word[2..], registers))]);
                report(client, new HistoryEvent.Invoked(number + 1, txn));
                completions.Add((client, new HistoryEvent.Completed(number + 1, aborts ? Outcome.Failed : Outcome.Ok, aborts ? null : txn, "")));
            }

            completions.ForEach(completion => report(completion.Client, completion.Event));
        }
    }

    private static TxnStep StepOf(char function, string key, string digits, bool registers) => (function, registers) switch
    {
        ('w', true) => TxnStep.Write(key, digits),
        ('w', false) => TxnStep.Append(key, digits),
        (_, true) => TxnStep.Read(key, digits.Length == 0 ? null : digits[^1..]),
        _ => TxnStep.ReadList(key, [.. digits.Select(digit => $"{digit}")]),
    };
}
