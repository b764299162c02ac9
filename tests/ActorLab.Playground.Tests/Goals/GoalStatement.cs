namespace ActorLab.Tests.Playground.Goals;

/// <summary>What a goal's text asks for, said once more on typed state, and without the lesson's own checks.</summary>
/// <param name="Step">The title of its step.</param>
/// <param name="IsShown">Whether the stage shows it. For an attack that now fails: whether it was made, and was seen to fail.</param>
/// <param name="IsExplained">Whether what the explanation says of this run is true.</param>
internal sealed record GoalStatement(string Step, Func<object, bool> IsShown, Func<object, bool> IsExplained)
{
    /// <summary>By lesson.</summary>
    public static Dictionary<string, GoalStatement[]> All { get; } = new(
    [
        .. ConsensusGoals.All, .. AgreementGoals.All, .. StoreGoals.All, .. ReplicationGoals.All, .. OrderGoals.All, .. TrustGoals.All,
        .. BankGoals.All, .. ProgramGoals.All,
    ]);

    /// <summary>Of a goal that lets the reader edit: other edits than its solution's, each as an old and a new text.</summary>
    public (string Old, string New)[] Edits { get; init; } = [];

    public static GoalStatement Of<TSeen>(string step, Func<TSeen, bool> isShown, Func<TSeen, bool>? isExplained = null) =>
        new(step, seen => isShown((TSeen)seen), seen => isExplained?.Invoke((TSeen)seen) ?? true);

    public static GoalStatement Roles(string step, Func<RolesSeen, bool> isShown, Func<RolesSeen, bool>? isExplained = null) =>
        Of(step, isShown, isExplained);

    public static GoalStatement OnAkka(string step, Func<AkkaSeen, bool> isShown, Func<AkkaSeen, bool>? isExplained = null) =>
        Of(step, isShown, isExplained);
}
