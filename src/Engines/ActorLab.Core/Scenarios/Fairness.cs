namespace ActorLab.Core;

/// <summary>
/// A fairness condition: which steps cannot be postponed forever. Steps with equal keys form one action. Under weak fairness, an action
/// that stays enabled is eventually taken; under strong fairness, so is one that is enabled infinitely often. A step that changes nothing
/// counts as neither enabled nor taken.
/// </summary>
/// <param name="Name">A description for reports, such as <c>weak fairness of every delivery</c>.</param>
/// <param name="IsStrong">True for strong fairness, false for weak.</param>
/// <param name="ActionOf">Returns the key of a step's action, compared by equality; null for a step that may be postponed forever.</param>
public sealed record Fairness(string Name, bool IsStrong, Func<StepLabel, object?> ActionOf)
{
    /// <summary>
    /// Every message to a live node is eventually delivered, as Fischer, Lynch and Paterson assume. Each message is a separate action.
    /// </summary>
    public static readonly Fairness EveryDelivery = new(
        "every message to a live node is eventually delivered", false,
        step => step.Kind == StepKind.Deliver ? step : null);

    /// <summary>Every armed timer eventually expires, unless it is cancelled or restarted.</summary>
    public static readonly Fairness EveryTimer = new(
        "every armed timer eventually expires", false, step => step.Kind == StepKind.Expire ? step : null);

    /// <summary>Every operation of the workload is eventually submitted.</summary>
    public static readonly Fairness EveryOperation = new(
        "every operation is eventually submitted", false, step => step.Kind == StepKind.Operation ? step : null);

    /// <summary>All background work that a role starts eventually finishes, unless it is cancelled.</summary>
    public static readonly Fairness EveryWork = new(
        "all background work eventually finishes", false, step => step.Kind == StepKind.Finish ? step : null);

    /// <summary>
    /// Time keeps advancing, so every fair behaviour eventually runs past the last tick of <see cref="Scenario.Clocks"/>.
    /// </summary>
    public static readonly Fairness EveryTick = new("time goes on", false, step => step.Kind == StepKind.Tick ? step : null);

    public static readonly Fairness EveryRestart = new(
        "every crashed node eventually restarts", false, step => step.Kind == StepKind.Restart ? step : null);

    /// <summary>Fairness for each process, with all of its steps as one action: a process that can take a step eventually does.</summary>
    public static Fairness PerProcess(bool strong = false) => new(
        $"{Strength(strong)} fairness of each process", strong,
        step => IsOwn(step) ? step.Process : null);

    /// <summary>Fairness for the roles with this name, such as <c>acceptor</c>. All the steps at one address form one action.</summary>
    public static Fairness OfRole(string role, bool strong = false) => new(
        $"{Strength(strong)} fairness of {role}", strong,
        step => IsOwn(step) && step.Process.EndsWith($"/{role}", StringComparison.Ordinal) ? step.Process : null);

    /// <summary>
    /// Fairness for each of these step labels, separately in each process. With no labels given, it applies to every label.
    /// </summary>
    public static Fairness PerLabel(bool strong, params string[] labels) => new(
        $"{Strength(strong)} fairness of {(labels.Length == 0 ? "each label" : string.Join(", ", labels))}", strong,
        step => IsOwn(step) && (labels.Length == 0 || labels.Contains(step.Name)) ? (step.Process, step.Name) : null);

    private static string Strength(bool strong) => strong ? "strong" : "weak";

    private static bool IsOwn(StepLabel step) =>
        step.Kind is StepKind.Deliver or StepKind.Expire or StepKind.Operation or StepKind.Step or StepKind.Finish;
}
