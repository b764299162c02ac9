using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What a finding rests on.</summary>
public enum Basis
{
    /// <summary>The clients' history.</summary>
    Clients,

    /// <summary>The roles' turns, replayed.</summary>
    Turns,

    /// <summary>What the processes did.</summary>
    Nodes,

    /// <summary>Where and when an application's actors lived.</summary>
    Actors,
}

/// <summary>Judges the clients' history. A search that is stopped is undecided.</summary>
public delegate RunFinding JudgeOfRun(History history, CancellationToken stopped);

/// <summary>What one judge says of a run.</summary>
/// <param name="Name">The judge or the property.</param>
/// <param name="Basis">What it read.</param>
/// <param name="Verdict">What it found.</param>
/// <param name="Sentence">What was impossible, how much it judged, or why it could not.</param>
public sealed record RunFinding(string Name, Basis Basis, VerdictKind Verdict, string Sentence)
{
    /// <summary>When it broke, in microseconds; null if it did not, or not at one moment.</summary>
    public long? At { get; init; }

    /// <summary>For a judge of the clients' history: what it read, and the picture of what it found.</summary>
    public Examined? Evidence { get; init; }

    /// <summary>Of a node that has not recovered: an operation that it failed. It need not be in the history.</summary>
    public HistoryOperation? Example { get; init; }

    /// <summary>The key of the workload that it is about; null if it is about none, or several.</summary>
    public string? Key { get; init; }

    /// <summary>The entity or singleton that it is about; null for any other finding.</summary>
    public string? Actor { get; init; }

    /// <summary>A wrong answer and the known gap of Akka that explains it; null for any other finding.</summary>
    public string? KnownGap { get; init; }

    /// <param name="name">For people, such as <c>Linearizability</c>.</param>
    /// <param name="examined">What a judge of the history found.</param>
    public static RunFinding Of(string name, Examined examined) => new(
        name, Basis.Clients, examined.Verdict.Kind, examined.Verdict.Sentence)
    {
        At = examined.Verdict.At,
        Evidence = examined,
    };
}
