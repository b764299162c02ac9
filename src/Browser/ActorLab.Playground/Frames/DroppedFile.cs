using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>Opens a counterexample of <c>lab check</c>, or a run of <c>lab simulate</c>.</summary>
internal static class DroppedFile
{
    private const long MaxBytes = 16 << 20;

    /// <param name="contents">The file.</param>
    /// <param name="algorithmsFor">Finds the algorithm of a scenario by its name.</param>
    /// <returns>The run, shown at its start.</returns>
    /// <exception cref="BadInput">It is neither, or it no longer replays.</exception>
    public static SavedRun Read(byte[] contents, Func<string, AlgorithmSet> algorithmsFor) => LabFiles.Read(
        contents, path => SimulationFile.IsOne(path) ? OfSimulation(path, algorithmsFor) : OfCounterexample(path, algorithmsFor));

    private static SavedRun OfSimulation(string path, Func<string, AlgorithmSet> algorithmsFor)
    {
        var file = SimulationFile.Load(path);
        var algorithms = algorithmsFor(file.Request.Name);
        var withoutStory = JsonNode.Parse(TextFile.Read(path, MaxBytes))!.AsObject();
        withoutStory.Remove("story");
        var setup =
            new Setup(algorithms.FamilyName(file.Request.Name), false, new(file.Request.Values)) { File = withoutStory.ToJsonString() };
        var saved = new SavedRun(setup, [[$"@{file.Time.Ticks / TimeSpan.TicksPerMicrosecond}"]], 0, null);
        var (run, trouble) = saved.Open(algorithms);
        return trouble is null && ((WatchedRun)run).TraceHash == file.TraceHash ? saved
            : throw new BadInput(trouble is null
                ? "This run takes other steps in this version of the lab: lab replay still shows its trace."
                : $"This run has more than {Run.MaxMoments:N0} steps, which is too long for the page.");
    }

    private static SavedRun OfCounterexample(string path, Func<string, AlgorithmSet> algorithmsFor)
    {
        var file = ReplayFile.Load(path);
        var algorithms = algorithmsFor(file.Name);
        var setup = new Setup(algorithms.FamilyName(file.Name), true, file.Values) { World = file.World };
        return new SavedRun(setup, [CheckerSetup.Of(algorithms, setup).MovesOf(StoryReplay.Of(algorithms, file).Story)], 0, null);
    }
}
