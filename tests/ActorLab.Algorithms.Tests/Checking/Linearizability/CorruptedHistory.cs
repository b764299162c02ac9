using ActorLab.Algorithms.KeyValue;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Linearizability;

/// <summary>Damages a generated history, so that the judge has something to find.</summary>
internal static class CorruptedHistory
{
    /// <summary>
    /// The history with one answer exchanged for another of the same sort, or without one operation where there are no
    /// two such answers: it may or may not be linearizable.
    /// </summary>
    public static History Of(long seed, History history)
    {
        var random = RandomStream.Named(seed, "corruptor");
        var operations = history.Operations;
        var answered = Enumerable.Range(0, operations.Count)
            .Where(i => operations[i] is { Outcome: Outcome.Ok, Reply: not ObjectReply.Done and not KvReply.Done }).ToList();
        if (operations.IsEmpty)
        {
            return history;
        }

        if (answered.Count == 0)
        {
            var lost = random.Next(operations.Count);
            return new History(operations.Take(lost).AddRange(operations.Skip(lost + 1)));
        }

        var place = random.Pick(answered);
        var alike = answered.Where(i => operations[i].Command.GetType() == operations[place].Command.GetType()).ToList();
        return new History(operations.SetItem(place, operations[place] with { Reply = operations[random.Pick(alike)].Reply }));
    }
}
