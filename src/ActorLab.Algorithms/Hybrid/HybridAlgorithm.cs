using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Hybrid;

/// <summary>Hybrid logical clocks: Kulkarni and others, 2014.</summary>
public static class HybridAlgorithm
{
    public static Algorithm Value { get; } = new(HybridScenario.Name, HybridScenario.Family.Summary)
    {
        Families = [HybridScenario.Family],
        Lessons = Lesson.Embedded(typeof(HybridAlgorithm), "hybrid-clocks"),
        Mutants = HybridMutants.All,
        OnCluster = [Form],
    };

    private static ClusterForm Form => new(HybridScenario.Name, HybridScenario.Family.Summary, request => HybridScenario.Of(
        request.Nodes.ToSet(), request.Parameters.FindOr(HybridScenario.Offset.Name, HybridScenario.Offset.Default), offset => new HybridProcess(offset)))
    {
        FirstCommand = "hybrid event",
        Test = new TestForm { ClockError = TimeSpan.FromMilliseconds(100) },
        Parameters = [HybridScenario.Offset],
        Operations = HybridScenario.OperationsOf(NodeId.Range(9)),
        Inspectors = Map.Of<string, Inspector>((HybridProcess.RoleName, state => Inspect((HybridState)state))),
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["reply"] = (string)reply }),
        Live = new LiveForm
        {
            Legend = "A timestamp is the highest physical time that the node has heard of, in UTC, and a counter. Set clocks wrong under Commands, clocks.",
            Describe = value => value is HybridCommand(var to) ? (to is null ? "event" : $"send {to}") : value as string,
            JudgesFrom = _ => true,
        },
    };

    private static Seq<Fact> Inspect(HybridState state) =>
    [
        new("last event", state.Disk.Clock == default ? "none" : $"{state.Disk.Clock}"),
        new("ahead of its clock", ClockText.Span(state.Disk.Clock.Wall - state.Disk.Physical)),
        new("refused", state.Refusals),
    ];
}
