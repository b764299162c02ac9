using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What a replay has to know of the nodes that recorded. Their settings are HOCON, so the controller answers this.</summary>
public interface IRecordedScenarios
{
    AlgorithmSet Algorithms { get; }

    /// <summary>The scenario that nodes ran when they recorded.</summary>
    /// <exception cref="BadInput">This program knows no such scenario, or cannot build it.</exception>
    Scenario Build(RecordedLine.Start start);

    /// <summary>The form of a scenario that <see cref="Build"/> has built.</summary>
    ClusterForm FormOf(string scenario);

    /// <summary>Whether a running lab holds the folder.</summary>
    bool IsInUse(string folder);
}
