using ActorLab.Algorithms.Consensus;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.RotatingCoordinator;

/// <summary>Each process's round and estimate.</summary>
internal static class CoordinatorFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Ring,
        Groups = Coordinator,
        Figures = run =>
        [
            ConsensusFigures.Processes<CoordinatedState>(
                run, "Each passes on the coordinator's value, or \"?\" if it suspects the coordinator. A majority for a value decides it.",
                ("round", state => state.Round == 0 ? "" : $"{state.Round}"),
                ("estimate", state => ConsensusFigures.BoxOf(state.Estimate)),
                ("has heard", state => ConsensusFigures.Votes(state.Heard.Find(state.Round)))),
        ],
        Label = message => message switch
        {
            CoordinatorMessage.Estimate(var round, var value) => $"{ConsensusFigures.TextOf(value)} (round {round})",
            CoordinatorMessage.Decide(var value) => $"decide {value}",
            Core.Timer timer => timer == Inputs.Begin ? "starts round 1" : "suspects the coordinator",
            _ => null,
        },
    };

    /// <summary>The process whose turn it is in the newest round.</summary>
    private static IEnumerable<ActorGroup> Coordinator(RunSoFar run)
    {
        var processes = run.All<CoordinatedState>();
        var round = processes.Select(process => process.State.Round).Append(1).Max();
        return processes.Where((_, place) => place == (round - 1) % processes.Count)
            .Select(process => new ActorGroup(new($"coordinator of round {round}", Ink.Dim), "process", [process.Node]));
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        CoordinatedState process => new(
            ("round", Cards.OrNothing(process.Round == 0 ? null : process.Round)),
            ("estimate", Cards.OrNothing(process.Estimate)),
            ("heard", Cards.List(process.Heard.Find(process.Round).Values.Select(ConsensusFigures.TextOf))),
            ("decided", Cards.OrNothing(process.Disk.Decided)))
        {
            Face = ConsensusCards.FaceOf(process.Estimate, process.Disk.Decided),
        },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        CoordinatedState process =>
            [$"is in round {process.Round}", process.Estimate is { } estimate ? $"its estimate is {estimate}" : null],
        _ => [],
    };
}
