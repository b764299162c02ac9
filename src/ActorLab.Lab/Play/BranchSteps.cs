namespace ActorLab.Lab;

/// <summary>What the user has done in one branch. Times count from when the program began to serve, so any build can take it.</summary>
/// <param name="Commands">The oldest first.</param>
/// <param name="Length">How long the branch has run, in microseconds.</param>
internal sealed record BranchSteps(List<(long Time, string Line)> Commands, long Length)
{
    /// <summary>Whether the other branch begins with all these commands, at the same times.</summary>
    public bool IsPartOf(BranchSteps other) => Commands.SequenceEqual(other.Commands.Take(Commands.Count));
}
