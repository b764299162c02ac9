namespace ActorLab.Seeded;

// Says who waits for whom, when a run no longer moves.
public sealed partial class World
{
    private const int MaxNamedThreads = 6;

    /// <summary>Call it in a step of the <see cref="Driver"/>.</summary>
    /// <returns>A clause for each thread that waits for a lock, or has one that another waits for. None if no thread does.</returns>
    public List<string> DescribeDeadlock()
    {
        using var outside = new HookSwitch.Off();
        var waits = _polled.Where(waiter => !waiter.Owner.IsDead).Take(MaxNamedThreads)
            .Select(waiter => (waiter.Strand, Holder: HolderOf(waiter))).ToList();
        var named = waits.SelectMany(wait => new[] { wait.Strand, wait.Holder }).OfType<Strand>().Distinct().ToList();
        return named.ConvertAll(strand => waits.Find(wait => wait.Strand == strand) switch
        {
            (null, _) when strand.Owner is null => $"{NameOf(strand)} has gone back to the pool with its lock",
            (null, _) => $"{NameOf(strand)} is blocked{PlaceOf(strand)}",
            (_, null) => $"{NameOf(strand)} waits{PlaceOf(strand)} for a lock that was never released",
            var (_, holder) => $"{NameOf(strand)} waits{PlaceOf(strand)} for a lock that {NameOf(holder)} has",
        });

        string NameOf(Strand strand) =>
            strand is { IsOfPool: false, Thread.Name: { } name } ? $"the thread \"{name}\"" : $"thread {named.IndexOf(strand) + 1}";

        static string PlaceOf(Strand strand) => strand.Ask(Caller.InUsersCode);
    }

    private Strand? HolderOf(Waiter waiter) => _strands.Find(strand => strand != waiter.Strand && strand != _strand
        && (waiter.Subjects[0] is SimulatedMutex mutex ? mutex.Owner == strand.Thread : strand.Holds(waiter.Subjects[0])));
}
