using ActorLab.Checking;
using ActorLab.Core.Figures;

namespace ActorLab.Models;

/// <summary>Why a process in its entry code waits for another, in terms of the lock's variables; null if it does not.</summary>
internal delegate string? WaitReason(State state, int self, int other);

/// <summary>Where each process of a lock is, and who waits for whom.</summary>
internal static class LockFigure
{
    private const int MaxWaitsTold = 3;

    public static Graph Of(LockBuilder l, State s)
    {
        var waits = (from self in l.Processes
                     where l.At(s, self) == Region.Entry
                     from other in l.Processes
                     let why = other == self ? null : l.Waits?.Invoke(s, self, other)
                     where why is not null
                     select (Self: $"p{self}", Other: $"p{other}", Why: why)).ToList();
        var inside = l.Processes.Where(p => l.At(s, p) == Region.Critical).Select(p => $"p{p}").ToList();
        var told = waits.Take(MaxWaitsTold).Select(wait => $" {wait.Self} waits for {wait.Other}, because {wait.Why}.");
        var says = $"In the critical section: {string.Join(" and ", inside.DefaultIfEmpty("nobody"))}.{string.Concat(told)}";
        return new Graph("Who waits for whom", says, [.. l.Processes.Select(p => new Vertex($"p{p}", BoxOf(p)))])
        {
            Arrows = [.. waits.Select(wait => new Arrow(wait.Self, wait.Other, new Box("waits for", Ink.Warn)))],
        };

        Box BoxOf(int p) => l.At(s, p) switch
        {
            Region.Critical => new Box($"p{p} is INSIDE", inside.Count > 1 ? Ink.Bad : Ink.Blue),
            Region.Entry when waits.Find(wait => wait.Self == $"p{p}").Why is { } why => new Box($"p{p} waits, because\n{why}", Ink.Warn),
            Region.Entry => new Box($"p{p} wants to enter\nnext line: {l.LabelAt(s, p)}", Ink.Warn, IsDashed: true),
            Region.Exit => new Box($"p{p} is leaving\nnext line: {l.LabelAt(s, p)}", Ink.Blue, IsDashed: true),
            _ => $"p{p} is outside",
        };
    }
}
