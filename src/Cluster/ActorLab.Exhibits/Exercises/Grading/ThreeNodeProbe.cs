using ActorLab.Checking;
using ActorLab.Exercises;

namespace ActorLab.Exhibits;

/// <summary>
/// Finds out whether a solution is written for exactly three nodes. It lets n1 talk to one partner without any fault, first among three
/// nodes and then among more. The two get the same inputs at every size, so only the number of nodes can make a difference.
/// </summary>
internal sealed class ThreeNodeProbe(Submission submission, Part.Checked pair, CancellationToken late)
{
    /// <summary>So many that no way of rounding half of them gives two.</summary>
    private const int Many = 9;

    /// <summary>A clause that says what shows it; null if nothing does, or if the task has no place for such solutions.</summary>
    public static string? EvidenceOf(Submission submission, CancellationToken late) =>
        submission.Task.PairAlone is { } pair ? new ThreeNodeProbe(submission, pair, late).Evidence() : null;

    /// <summary>A solution that adds up the replies to several attempts also gets there among many, but later.</summary>
    private string? Evidence() =>
        StepsAmong(Many) is { } steps && steps <= StepsAmong(3) ? "takes two nodes for a majority even among nine" : null;

    /// <returns>The length of the shortest run to the goal, if there is one and nothing threw.</returns>
    private int? StepsAmong(int size)
    {
        var nodes = Enumerable.Range(1, size);
        var part = pair with
        {
            Size = size,
            Apart = [.. from one in nodes from other in nodes where one < other && (one, other) != (1, 2) select (one, other)],
        };
        var options = new CheckOptions { MaxStates = ModelCheckGrader.MaxFurtherWorlds, Cancellation = late, Properties = [.. part.Goals] };
        try
        {
            var result = ModelChecker.Check(submission.For(part).FamilyOf(part).With(), options);
            return result.Failure is null ? result[part.Goals[0]].Story?.Steps.Count : null;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            return null; // The roles could not be built.
        }
    }
}
