using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>live spec</c> for the built-in bank. No library package has its actors, so the project gets their source.</summary>
internal sealed class BankSpecCommand(DataFolder folder, LiveApp app, AppRequest request, FaultDiary diary, FaultPlans plans, int nodes)
    : SpecCommand(folder)
{
    private const string Sources = "bank/";

    /// <summary>Akka.Hosting ends a node that has left or was downed with -1, of which Unix keeps the lowest byte.</summary>
    private static readonly int EndedByCluster = OperatingSystem.IsWindows() ? -1 : 255;

    protected override PlayedStep? StepOf(long at, string palette, string command, CommandContext c) =>
        PlayedStep.OfBankCommand(at, palette, command, c);

    protected override Task<(SavedSpec, Dictionary<string, string>)> Write(string? scenario, XunitVersion xunit, CancellationToken stopped)
    {
        if (scenario is not null && scenario != app.Plan.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", scenario, [app.Plan.Name]));
        }

        var edits = plans.Edits;
        var stops = diary.Lives().Where(line => line.Kind == "stop" || line.Text == NodeProcess.EndOf(EndedByCluster))
            .Select(line => line.At).ToHashSet();
        IEnumerable<PlayedStep> steps =
        [
            .. GivenSettings().Select(what => new PlayedStep.LeftOut(0, $"{what}, which you can put into SpecOptions.Config")),
            .. Typed,
            .. diary.All().Select(fault => new PlayedStep.Fault(
                fault.At,
                fault.Action is FaultAction.Crash(var node) && stops.Contains(fault.At) ? new FaultAction.Stop(node) : fault.Action)),
            .. edits.Zip(edits.Select(edit => edit.Plan).Prepend(FaultPlan.None), (edit, before) =>
                PlayedStep.Between(edit.TraceTime, before, before with { OfJournals = edit.Plan.OfJournals })).SelectMany(some => some),
        ];
        var broken = app.Verdicts().Where(verdict => verdict.Verdict == RunVerdict.Broken).Select(verdict => verdict.Name);
        Seq<string> requests = ["Deposit", "BalanceOf", "TakeTickets", "LastTicket", "Visit", "KnownVisits", "DisplayedTicket"];
        var spec = new PlayedBank(nodes, requests, [.. steps.OrderBy(step => step.At)], [.. broken]).ToSpec(xunit);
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
