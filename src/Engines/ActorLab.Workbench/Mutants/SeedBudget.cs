namespace ActorLab.Workbench;

/// <summary>What the simulator may spend on one mutant.</summary>
/// <param name="Seeds">How many it may try.</param>
public sealed record SeedBudget(int Seeds)
{
    public const int UsualShrinkSeconds = 10;

    /// <summary>For each run that catches the mutant. With none, the first such run is enough.</summary>
    public TimeSpan ShrinkTime { get; init; } = TimeSpan.FromSeconds(UsualShrinkSeconds);

    public SeedBudget AtMost(int seeds) => this with { Seeds = Math.Min(Seeds, seeds) };
}
