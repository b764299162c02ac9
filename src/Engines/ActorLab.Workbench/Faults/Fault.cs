using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>One entry of the <see cref="FaultTable"/>.</summary>
/// <param name="Name">Its name in <c>--faults</c>.</param>
/// <param name="Hosts">The hosts that can strike it. All others refuse it by name.</param>
/// <param name="Help">What happens, for the help and the manual.</param>
public sealed record Fault(string Name, FaultHosts Hosts, string Help)
{
    public RateKind RateKind { get; init; }

    /// <summary>Picks its default rate from the usual rates of a host: see <see cref="FaultPace"/>.</summary>
    public Func<FaultOptions, FaultRate> DefaultRate { get; init; } = _ => default;

    /// <summary>The hosts on which <c>all</c> leaves it out.</summary>
    public FaultHosts NotInAll { get; init; }

    /// <summary>Its share of the faults in an application's storm that has it; 0 if storms never pick it that way.</summary>
    public int StormWeight { get; init; }

    /// <summary>Its name in Maelstrom's <c>--nemesis</c>; null if it has none.</summary>
    public string? MaelstromName { get; init; }

    /// <summary>Why the other hosts cannot strike it, as a clause.</summary>
    public string WhyNotElsewhere { get; init; } = "that kind of run lacks it";

    /// <summary>Whether an action in a fault plan belongs to this fault, and so needs one of its hosts.</summary>
    public Func<FaultAction, bool> Owns { get; init; } = _ => false;

    /// <summary>For a fault that the simulator's nemesis draws: switches it on at a rate.</summary>
    public Func<FaultOptions, FaultRate, FaultOptions>? Enable { get; init; }

    /// <summary>Whether it happens only in a crash, so that it switches crashes on too.</summary>
    public bool NeedsCrashes { get; init; }

    /// <summary>For a fault that holds one node for a while: draws one such episode.</summary>
    public DrawEpisode? Episode { get; init; }

    /// <summary>Whether an episode may begin on a node that is still in one.</summary>
    public bool MayOverlap { get; init; }

    /// <summary>Whether its episodes hold one of <see cref="FaultPace.Services"/>, and not a node.</summary>
    public bool StrikesServices { get; init; }

    /// <summary>Whether it strikes Akka's journal, so that storms leave it out for a program without Akka.NET.</summary>
    public bool NeedsJournal { get; init; }

    /// <summary>Whether it strikes the lab's own PostgreSQL, so that only a run with one has it.</summary>
    public bool NeedsDatabase { get; init; }

    /// <summary>Whether it strikes the lab's own Redis, so that only a run with one has it.</summary>
    public bool NeedsRedis { get; init; }

    /// <summary>Whether storms leave it out for a Redis that keeps all writes.</summary>
    public bool LosesWritesOfRedis { get; init; }

    /// <summary>Whether it strikes the connections or the disk of a simulated host.</summary>
    public bool StrikesHosts { get; init; }

    /// <summary>Whether it changes which nodes there are, so that only a program with a cluster has it.</summary>
    public bool IsDeployment { get; init; }

    /// <summary>Whether it has a single episode, before anything is asked.</summary>
    public bool ComesFirst { get; init; }

    /// <summary>For a name that stands for several faults: their names.</summary>
    public IReadOnlyList<string> StandsFor { get; init; } = [];

    public bool IsInAll(FaultHosts host) => (Hosts & ~NotInAll).HasFlag(host);

    /// <summary>The sentence with which another host refuses it.</summary>
    public string RefusalBy(FaultHosts host)
    {
        var others = string.Join(", or ", HostLabel.Of(Hosts).Select(other => other.Run));
        return $"The lab cannot strike {Name} in {HostLabel.Of(host).Single().Run}, because {WhyNotElsewhere}. It can in {others}.";
    }
}

/// <summary>What may follow a fault's name, after an equals sign.</summary>
public enum RateKind
{
    None,
    Probability,
    Time,
}

/// <summary>A probability or a time, as the fault's <see cref="RateKind"/> says.</summary>
public readonly record struct FaultRate(double Probability = 0, TimeSpan Time = default);

/// <summary>A fault of one node, the action that ends it if one does, and the range of its duration.</summary>
public sealed record Episode(FaultAction Begin, FaultAction? End, Wait Lasts);

/// <summary>Draws what happens to a node. The random stream is the fault's own, and the usual durations are the host's.</summary>
public delegate Episode DrawEpisode(NodeId node, RandomStream random, FaultOptions usual);
