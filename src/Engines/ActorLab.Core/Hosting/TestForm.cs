namespace ActorLab.Core;

/// <summary>How <c>lab test</c> runs an algorithm on real processes. Every part is optional.</summary>
public sealed record TestForm
{
    /// <summary>
    /// The family whose <see cref="ScenarioFamily.Load"/> and <see cref="ScenarioFamily.Guarantee"/> apply on the cluster too. By default
    /// the algorithm's family with the form's name, or else its first.
    /// </summary>
    public ScenarioFamily? Family { get; init; }

    /// <summary>Replaces the family's load, for a form whose roles take other operations than the family's.</summary>
    public Func<Scenario, ClientLoad?>? Load { get; init; }

    /// <summary>
    /// For a family without a <see cref="ScenarioFamily.Guarantee"/>: a guarantee in whose terms the history keeps commands and replies,
    /// so that <c>lab judge</c> can read the file. The test does not judge it. If null, they are kept as text.
    /// </summary>
    public HistoryGuarantee? KeptAs { get; init; }

    /// <summary>How many nodes a test starts unless <c>--nodes</c> is given.</summary>
    public int Nodes { get; init; } = 3;

    /// <summary>What the algorithm promises to survive, as a sentence for the report.</summary>
    public string Promise { get; init; } = "It stays safe under any crashes, pauses, partitions and lost, late or repeated messages.";

    /// <summary>Removes from <c>--faults all</c> the faults that <see cref="Promise"/> does not cover.</summary>
    public Func<FaultOptions, FaultOptions> Within { get; init; } = faults => faults;

    /// <summary>
    /// The largest clock offset that a test may apply, in either direction. If zero, <c>--faults all</c> leaves the clocks alone.
    /// </summary>
    public TimeSpan ClockError { get; init; }

    /// <summary>How soon every node must serve again, once the faults have ended and the killed processes are up.</summary>
    public TimeSpan RecoversWithin { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>What the clients of a scenario ask for; null if nothing is declared.</summary>
    public ClientLoad? LoadOf(Scenario scenario) => (Load ?? Family?.Load)?.Invoke(scenario);

    /// <summary>A form may have further parameters than its family, or use a name in another sense: those are left out.</summary>
    public HistoryGuarantee? GuaranteeOf(IReadOnlyDictionary<string, int> parameters) => Family?.Guarantee?.Invoke(new ScenarioArguments(
        Family.Name,
        Family.Parameters,
        parameters.Where(pair => Family.Parameters.Any(known => known.Name == pair.Key && known.Least <= pair.Value && pair.Value <= known.Most))
            .ToMap(pair => pair.Key, pair => pair.Value)));
}
