using ActorLab.Applications;
using ActorLab.BankCommands;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live spec</c> for the built-in bank. No library package has its actors, so the project gets their source.</summary>
internal sealed class BankSpecCommand(DataFolder folder, LiveApp app, AppRequest request, FaultRecord record, int nodes)
    : SpecCommand(folder)
{
    private const string Sources = "bank/";

    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c) =>
        PlayedRequest.StepOf(at, palette, command, c);

    protected override Task<(SavedSpec, Dictionary<string, string>)> Write(string? scenario, XunitVersion xunit, CancellationToken stopped)
    {
        if (scenario is not null && scenario != app.Plan.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", scenario, [app.Plan.Name]));
        }

        IEnumerable<PlayedStep> steps =
        [
            .. GivenSettings().Select(what => new PlayedStep.LeftOut(0, $"{what}, which you can put into SpecOptions.Config")),
            .. Typed,
            .. record.All.Select(fault => new PlayedStep.Fault(fault.At, fault.Action)),
        ];
        var broken = app.Verdicts().Where(verdict => verdict.Verdict == VerdictKind.Violated).Select(verdict => verdict.Name);
        var spec = new PlayedBank(nodes, [.. steps.OrderBy(step => step.At)], [.. broken]).ToSpec(xunit);
        return Task.FromResult((spec, spec.ToProject(ReadSources())));
    }

    /// <summary>Their values may be secrets, so a spec only names them. The bank's arguments are its HOCON files.</summary>
    private IEnumerable<string> GivenSettings() =>
    [
        .. request.Arguments.Select(file => $"the HOCON of {Path.GetFileName(file)}"),
        .. request.Settings.Keys.Select(key => $"the setting {key}"),
    ];

    private static Dictionary<string, string> ReadSources()
    {
        var assembly = typeof(BankSpecCommand).Assembly;
        var names = assembly.GetManifestResourceNames().Where(name => name.StartsWith(Sources, StringComparison.Ordinal));
        return names.ToDictionary(name => name[Sources.Length..], name =>
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            return reader.ReadToEnd();
        });
    }
}
