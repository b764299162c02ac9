using System.Text.Json.Nodes;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Saves a run of a reader's program as a test project. A cluster is tested by <c>lab simulate</c> under the faults of the run. That
/// takes no other program, so any other is started as a process, and must print what it printed here.
/// </summary>
internal static class ProgramSpec
{
    /// <param name="run">It is saved up to the moment that is shown.</param>
    /// <param name="program">What ran.</param>
    /// <param name="printed">What that has printed so far; null for a cluster that the lab has arranged.</param>
    /// <param name="request">Has the program's files.</param>
    public static JsonObject Answer(ClusterRun run, LoadedProgram program, PrintedRuns? printed, PageRequest.Spec request)
    {
        var xunit = XunitVersion.Of(request.Xunit);
        var files = request.Files;
        var leftOut = new List<string>();
        var secrets = new SpecSecrets(files, run.Settings, program, printed?.Typed.Select(line => line.Text) ?? []);
        var declarations = printed is null
            ? SimulatedSpec.Write(run, program, secrets, leftOut)
            : new PrintedSpec(run, printed, secrets, leftOut).Write(program, files);

        var needs = printed is null ? $"the package {xunit.Kit}" : "the test project that comes with it";
        var broken = run.Now.Verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated).Select(verdict => verdict.Name);
        var text = ProgramSpecText.Source(needs, xunit, broken, leftOut.Select(secrets.Hide), declarations);
        var project = SpecProject.FilesOf(text, secrets.Files, program, xunit, isSimulated: printed is null);
        return new JsonObject
        {
            ["name"] = ProgramSpecText.Name,
            ["text"] = text,
            ["project"] = new JsonObject(project.Select(file => KeyValuePair.Create(file.Key, (JsonNode?)file.Value))),
        };
    }
}
