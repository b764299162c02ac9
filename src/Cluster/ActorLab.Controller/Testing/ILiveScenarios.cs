using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>
/// What a test of roles shares with the console and the live page: starting a scenario, and the judge that follows its turns.
/// </summary>
public interface ILiveScenarios : IAsyncDisposable
{
    /// <summary>Starts a scenario with empty disks, and waits until its roles run.</summary>
    /// <exception cref="CommandFailed">They do not.</exception>
    Task Start(ScenarioPlan plan, CancellationToken stopped);

    /// <summary>Judges the turns up to a time. The gap says why a node's turns are missing; it is null if none are.</summary>
    Task<IEnumerable<RunFinding>> JudgeTurns(ScenarioPlan plan, long until, string? gap, CancellationToken stopped);

    /// <summary>The turns that led to the first property that broke; for a node that failed, the last ones.</summary>
    Task<Picture?> PictureOf(ScenarioPlan plan, RunResult result);
}
