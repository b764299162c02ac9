using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>live spec</c> for an application on processes.</summary>
internal sealed class AppSpecCommand(DataFolder folder, LiveApp users, Application application, FaultRecord record)
    : SpecCommand(folder.Root)
{
    /// <summary>The description's workloads send their own operations.</summary>
    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c)
    {
        var isOperation = palette == OperationPalettes.Client || application.Commands.Any(own => own.Palette == palette);
        var onlyWaits = application.IsBuiltIn && command is ("wait" or "defaults");
        return isOperation && !onlyWaits ? new PlayedStep.LeftOut(at, $"{palette} {command}") : PlayedStep.OfCommand(at, palette, command);
    }

    protected override Task<(SavedSpec, Dictionary<string, string>)> Write(string? scenario, XunitVersion xunit, CancellationToken stopped)
    {
        if (scenario is not null && scenario != users.Plan.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", scenario, [users.Plan.Name]));
        }

        // The lab may have run for hours before its first fault.
        var began = (record.All.FirstOrDefault()?.At ?? 0) - (long)PlayedCluster.Afterwards.TotalMicroseconds;
        var spec = new ApplicationSpec(application, new PlayedCluster(application.Nodes.Count, record.All, began, Ended: began), xunit)
        {
            Broken = [.. users.Verdicts().Where(verdict => verdict.Verdict == VerdictKind.Violated).Select(verdict => verdict.Name)],
            LeftOut = [.. Typed.OfType<PlayedStep.LeftOut>().Select(step => step.What).Distinct()],
        };
        return Task.FromResult(spec.Write(Path.Combine(Root, ProgramSpecText.Name)));
    }
}
