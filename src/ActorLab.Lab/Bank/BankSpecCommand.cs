using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live spec</c> for the built-in bank. No library package has its actors, so the project gets their source.</summary>
internal sealed class BankSpecCommand(DataFolder folder, LiveApp app, AppRequest request, FaultRecord record, int nodes)
    : SpecCommand(folder)
{
    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c) => (palette, command) switch
    {
        ("bank", not ("wait" or "defaults")) or (OperationPalettes.Client, _) => new PlayedStep.LeftOut(at, $"{palette} {command}"),
        _ => PlayedStep.OfCommand(at, palette, command),
    };

    protected override Task<(SavedSpec, Dictionary<string, string>)> Write(string? scenario, XunitVersion xunit, CancellationToken stopped)
    {
        if (scenario is not null && scenario != app.Plan.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", scenario, [app.Plan.Name]));
        }

        // The lab may have run for hours before its first fault.
        var began = (record.All.FirstOrDefault()?.At ?? 0) - (long)PlayedCluster.Afterwards.TotalMicroseconds;
        var broken = app.Verdicts().Where(verdict => verdict.Verdict == VerdictKind.Violated).Select(verdict => verdict.Name).ToList();
        var played = new PlayedCluster($"global::{BuiltInApp.Type}", nodes, record.All, began, Ended: began)
        {
            Switches = ["--nodes", $"{nodes}"],
            CannotCheck = broken.Count > 0 && GivenSettings().Any()
                ? $"The run broke {broken[0]} under settings that are left out. Add them to bank.hocon, and remove this line."
                : null,
        };
        List<string> leftOut = [.. GivenSettings(), .. Typed.OfType<PlayedStep.LeftOut>().Select(step => step.What).Distinct()];
        var test = played.ToTest(leftOut);
        var text = ProgramSpecText.Source($"the package {xunit.Kit}", xunit, broken, leftOut, test);
        return Task.FromResult((new SavedSpec(ProgramSpecText.Name, text, leftOut, xunit), ProjectOf(text, xunit)));
    }

    /// <summary>Their values may be secrets, so a spec only names them. The bank's arguments are its HOCON files.</summary>
    private IEnumerable<string> GivenSettings() =>
    [
        .. request.Arguments.Select(file => $"the HOCON of {Path.GetFileName(file)}"),
        .. request.Settings.Keys.Select(key => $"the setting {key}"),
    ];

    private static Dictionary<string, string> ProjectOf(string spec, XunitVersion xunit)
    {
        var files = BankSources.Files.ToDictionary(
            file => file.Key == BankSources.Description ? $"description/{file.Key}" : $"src/{file.Key}",
            file => ProgramSpecText.WithoutDirectives(file.Value));
        files[$"{ProgramSpecText.Name}.cs"] = spec;
        files[$"{ProgramSpecText.Name}.csproj"] =
            ProgramSpecText.Project("Specs", [.. xunit.PackageReferences, $"""<ProjectReference Include="src/{BankSources.Project}" />"""]);
        return files;
    }
}
