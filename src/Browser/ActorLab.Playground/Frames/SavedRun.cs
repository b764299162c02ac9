using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>A run as a link or the browser's storage keeps it. Its JSON is a released format.</summary>
/// <param name="Setup">What is played.</param>
/// <param name="Branches">The moves of each branch.</param>
/// <param name="Branch">Which one is shown.</param>
/// <param name="At">The number of the moment that is shown; null for the last of that branch.</param>
public sealed record SavedRun(Setup Setup, IReadOnlyList<List<string>> Branches, int Branch, int? At)
{
    public static SavedRun Of(Run run) => new(
        run.Setup, [.. run.Tips.Select(tip => run.Stored(tip).ToList())], run.BranchNumber,
        run.Now == run.Branch[^1] ? null : run.Now.Number);

    /// <exception cref="FormatException">It is not one.</exception>
    public static SavedRun Read(JsonNode json) => new(
        Setup.Read(json.Object("setup")), [.. json.List("branches").Select(moves => moves.Texts("A branch"))], json.Count("branch") ?? 0,
        json.Count("at"));

    /// <param name="setup">The JSON of <see cref="Setup"/>, if the caller has kept it.</param>
    public SavedFrame ToFrame(Cached<JsonObject>? setup = null) =>
        new(setup ?? Setup.ToJson(), [.. Branches.Select(moves => moves.ToArray())], Branch, At);

    /// <summary>Takes its moves again. A branch ends before a move that is not possible, for example in changed code.</summary>
    /// <returns>The run, and a sentence about the first such move, if there was one.</returns>
    /// <exception cref="BadInput">The setup makes no sense.</exception>
    public (Run Run, string? Trouble) Open(AlgorithmSet algorithms)
    {
        Run run = Setup.IsSteered ? SteeredRun.Of(algorithms, Setup) : WatchedRun.Of(algorithms, Setup);
        string? trouble = null;
        foreach (var moves in Branches.Take(Run.MaxBranches))
        {
            run.GoTo(0);
            try
            {
                moves.ForEach(run.Restore);
            }
            catch (Exception error) when (error is BadInput or FormatException)
            {
                trouble ??= $"The run is shown only as far as it still goes. {error.Message}";
            }
        }

        run.Choose(Branch);
        run.GoTo(At ?? int.MaxValue);
        if (run is SteeredRun { Branch.Count: 1, Offers: [var onlyStart] })
        {
            run.Take(onlyStart.Move);
        }

        return (run, trouble);
    }
}
