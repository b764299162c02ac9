using System.Text;
using Akka.DistributedData;

namespace ActorLab.Cluster.Crdt;

/// <summary>How many bytes of a message replicated data take, at most: their texts, and a little for each.</summary>
public static class DataWeight
{
    /// <summary>
    /// What has more may not fit into a frame of remoting, which holds 4.3 MB, and then reaches no node that starts again.
    /// </summary>
    public const long Max = 4_000_000;

    /// <summary>Who wrote it and when, packed.</summary>
    private const int PerText = 40;

    /// <summary>The address of a node, written out: a register has one, and the name of its type.</summary>
    private const int PerNode = 100;

    public static long Of(IReplicatedData data) => data switch
    {
        ORSet<string> set => Of(set),
        LWWRegister<string> register => Of(register.Value) + PerNode,
        // The keys of a map are a set beside it.
        LWWDictionary<string, string> map => CrdtParts.Underlying(map).Entries.Sum(entry => (2 * Of(entry.Key)) + Of(entry.Value.Value)),
        ORMultiValueDictionary<string, string> map => CrdtParts.Underlying(map).Entries.Sum(entry => (2 * Of(entry.Key)) + Of(entry.Value)),
        _ => 1_000, // a counter has a number for each node
    };

    private static long Of(ORSet<string> set) => CrdtParts.Dots(set).Sum(element => Of(element.Key));

    private static long Of(string text) => Encoding.UTF8.GetByteCount(text) + PerText;
}

/// <summary>An update would make data outgrow a message.</summary>
public sealed class DataFull(string sentence) : Exception(sentence);
