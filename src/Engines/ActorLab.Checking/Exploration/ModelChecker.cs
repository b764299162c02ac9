using ActorLab.Checking.Kernel;
using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Explores every world that a scenario or model can reach. The search is breadth-first, so each counterexample is a shortest one. The same
/// input gives the same result, step for step, on any machine and with any number of threads.
/// </summary>
public static class ModelChecker
{
    /// <summary>
    /// The property that a deadlock violates. A deadlock is a world in which no step is possible and that is not a valid end of the
    /// scenario or model. A result includes a verdict on this property only if there is a deadlock.
    /// </summary>
    public static readonly Property.Always DeadlockFreedom = new(
        "DeadlockFreedom", "Something can always happen, except at a valid end.", _ => true);

    /// <summary>Explores every reachable world, up to the limits in the options, and judges the properties.</summary>
    /// <exception cref="ArgumentException">The scenario is inconsistent, or conflicts with the options.</exception>
    /// <exception cref="NotSupportedException">
    /// A value has no canonical form, or crashes are allowed and a turn sends to too many addresses.
    /// </exception>
    public static CheckResult Check(Scenario scenario, CheckOptions? options = null) =>
        new CheckRun(
            () => new RoleSpace(options is { Symmetry: true } ? InEveryOrder(scenario) : scenario),
            options ?? CheckOptions.Default,
            () => new RoleSpace(InEveryOrder(scenario))).Run();

    /// <inheritdoc cref="Check(Scenario, CheckOptions?)" />
    public static CheckResult Check(Model model, CheckOptions? options = null) =>
        new CheckRun(() => new SharedSpace(model), options ?? CheckOptions.Default).Run();

    /// <summary>
    /// Computes which decisions are still reachable from every world of a consensus scenario, and checks the lemmas of Fischer, Lynch and
    /// Paterson (1985) against the result.
    /// </summary>
    /// <exception cref="ArgumentException">
    /// The scenario has no <see cref="Scenario.Decision"/> or is inconsistent, or the options ask for symmetry.
    /// </exception>
    public static ValencyResult Valency(Scenario scenario, CheckOptions? options = null) =>
        new ValencyRun(scenario, options ?? CheckOptions.Default).Run();

    /// <inheritdoc cref="Replay(Scenario, Seq{int}, int?)" />
    public static Replayed Replay(Model model, Seq<int> ordinals, int? loopsTo = null) =>
        Replay(new SharedSpace(model), ordinals, loopsTo);

    /// <summary>Replays the steps of a story from an earlier exploration.</summary>
    /// <param name="scenario">The scenario that was explored.</param>
    /// <param name="ordinals">The story's <see cref="Story.Ordinals"/>.</param>
    /// <param name="loopsTo">The story's <see cref="Story.LoopsTo"/>.</param>
    /// <exception cref="InvalidOperationException">The steps are not possible in this scenario, or do not form the given cycle.</exception>
    public static Replayed Replay(Scenario scenario, Seq<int> ordinals, int? loopsTo = null) =>
        Replay(new RoleSpace(InEveryOrder(scenario)), ordinals, loopsTo);

    /// <summary>
    /// Returns the termination property that a never-deciding run of a consensus scenario violates, and the fairness it assumes.
    /// </summary>
    /// <exception cref="ArgumentException">The scenario has no <see cref="Scenario.Decision"/>.</exception>
    public static (Property.Temporal Claim, Seq<Fairness> Fairness) SomebodyDecides(Scenario scenario) =>
        UndecidedRuns.Claim(scenario);

    private static Replayed Replay(StateSpace space, Seq<int> ordinals, int? loopsTo)
    {
        var storyteller = new Storyteller(space);
        var story = storyteller.Tell([.. ordinals], loopsTo);
        return new Replayed(story, new StoryJudge(space, story, storyteller.Worlds), space.Fairness);
    }

    /// <summary>
    /// All orders of delivery. A renaming may put another message first, so that one order and symmetry do not go together;
    /// and which is the first one in a story may be another than in the exploration.
    /// </summary>
    private static Scenario InEveryOrder(Scenario scenario) => scenario with { RoundsCommute = false };
}
