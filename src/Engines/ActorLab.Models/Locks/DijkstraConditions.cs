using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Models;

/// <summary>The four regions that a process cycles through when it uses a lock.</summary>
public enum Region
{
    /// <summary>The non-critical section, where a process may stay forever.</summary>
    NonCritical,

    /// <summary>The entry code: the process is trying to acquire the lock.</summary>
    Entry,

    /// <summary>The critical section: the process holds the lock.</summary>
    Critical,

    /// <summary>The exit code: the process is releasing the lock.</summary>
    Exit,
}

/// <summary>
/// Dijkstra's conditions for a lock ("Solution of a problem in concurrent programming control", 1965), plus Knuth's fourth (1966). They
/// depend only on the processes' regions, so they are the same for every lock. <para>The second and the third say that somebody
/// enters, and split that claim by the cause of a failure: a process that stays outside forever (2), or the contenders alone (3).
/// The fourth says that everybody does, so a lock that violates either of those violates it too.</para>
/// </summary>
public static class DijkstraConditions
{
    public const string MutualExclusion = "MutualExclusion";
    public const string NoWaitForOutsiders = "NoWaitForOutsiders";
    public const string NoDeadlock = "NoDeadlock";
    public const string NoStarvation = "NoStarvation";

    /// <summary>
    /// The name of a sanity check that some process enters. Without it, the conditions could hold just because nothing happens.
    /// </summary>
    public const string SomebodyInside = "SomebodyInside";

    /// <summary>The names of the four conditions, in order.</summary>
    public static Seq<string> All { get; } = [MutualExclusion, NoWaitForOutsiders, NoDeadlock, NoStarvation];

    /// <summary>
    /// Adds the conditions to a model. The model's fairness must let each process stay outside forever. It also decides whether a process
    /// may stay inside forever; the fourth condition assumes that none does.
    /// </summary>
    /// <param name="model">The model to add the properties to.</param>
    /// <param name="processes">The process identifiers.</param>
    /// <param name="at">Returns the region that a process is in.</param>
    public static void AddTo<K>(ModelBuilder model, IReadOnlyCollection<K> processes, Func<State, K, Region> at)
        where K : notnull
    {
        var isOutside = processes.Select(p => Is(p, Region.NonCritical)).ToList();
        var somebodyWaits = Somebody("is in the entry code", Region.Entry);
        var somebodyInside = Somebody("is inside", Region.Critical);
        var isSomebodyServed = somebodyWaits.LeadsTo(somebodyInside);

        // While nobody gets in, whoever came from outside cannot be back there. So that everybody comes again and again, and
        // that again and again nobody is outside, are the same where it matters; the second is far cheaper to check.
        var nobodyOutside = model.Now("nobody is outside", s => processes.All(p => at(s, p) != Region.NonCritical));

        model.Always(
            MutualExclusion, "At most one process is in the critical section.",
            s => processes.Count(p => at(s, p) == Region.Critical) <= 1);
        model.Covers("process in the critical section", s => processes.Any(p => at(s, p) == Region.Critical), MutualExclusion);
        model.Liveness(
            NoWaitForOutsiders, "When somebody stays outside forever and another is in the entry code, somebody gets in.",
            isOutside.Select(Formula.EventuallyAlways).Aggregate((one, other) => one | other).Implies(isSomebodyServed));
        model.Liveness(
            NoDeadlock, "When nobody stays outside forever and one is in the entry code, somebody gets in.",
            Formula.AlwaysEventually(nobodyOutside).Implies(isSomebodyServed));
        var nobodyStaysInside = processes.Select(p => Formula.AlwaysEventually(!Is(p, Region.Critical)))
            .Aggregate((one, other) => one & other);
        model.Liveness(
            NoStarvation, "When nobody stays inside forever, everyone in the entry code gets in.",
            nobodyStaysInside.Implies(processes
                .Select(p => Is(p, Region.Entry).LeadsTo(Is(p, Region.Critical))).Aggregate((one, other) => one & other)));
        model.Sometimes(
            SomebodyInside, "A process is in the critical section.", s => processes.Any(p => at(s, p) == Region.Critical));

        Formula Is(K p, Region region) => model.Now($"{p} in {region}", s => at(s, p) == region);
        Formula Somebody(string does, Region region) =>
            model.Now($"somebody {does}", s => processes.Any(p => at(s, p) == region));
    }
}
