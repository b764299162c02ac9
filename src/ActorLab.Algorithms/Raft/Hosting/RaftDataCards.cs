using ActorLab.Algorithms.KeyValue;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Raft;

/// <summary>Cards that also show a server's data, for workloads that are small enough.</summary>
internal static class RaftDataCards
{
    public static Illustration AddTo(Illustration plain) => plain with
    {
        Card = state => state is RaftState server && plain.Card(server) is { } card
            ? card with { Fields = card.Fields.Add(("data", DataOf(server))) }
            : plain.Card(state),
    };

    /// <summary>The store, and the values that are in the log but not applied yet.</summary>
    public static Box DataOf(RaftState server)
    {
        var data = Cards.List(server.Machine.Values.Select(pair => $"{pair.Key} = {pair.Value}"));
        var pending = new List<string>();
        for (var index = server.LastApplied + 1; index <= server.Log.LastIndex; index++)
        {
            if (server.Log[index].Command is LogCommand.Operation { Command: KvCommand.Put put })
            {
                pending.Add(put.Value);
            }
        }

        return pending.Count == 0 ? data : $"{data.Text} ({string.Join(", ", pending)} pending)";
    }
}
