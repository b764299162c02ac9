using System.Collections.Concurrent;
using System.CommandLine;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>The <c>--spread</c> of a command: this process works too, and the running lab relays jobs to its machines.</summary>
internal sealed class SpreadLab(LabAddress lab)
{
    private static readonly TimeSpan ListLimit = TimeSpan.FromSeconds(20);
    private static readonly Option<bool> Spread = Switches.Flag("--spread", "Share the work among the machines that joined the running lab");
    private static readonly Option<string> Data = LabAddress.DataSwitch();
    private static readonly Option<int> Port = LabAddress.PortSwitch();

    private readonly ConcurrentDictionary<string, string> _failures = new(StringComparer.Ordinal);

    private static string Version => LabVersion.WithBuild(AlgorithmIndex.Known);

    /// <summary>For <c>lab simulate</c>.</summary>
    public static SpreadSwitch<SeedRange, SummaryPart> ForSeeds =>
        For<SeedRange, SummaryPart>("run", usesAllCores: false, seeds => new SpreadJob(seeds), result => result.Runs!);

    /// <summary>For <c>lab mutants</c>.</summary>
    public static SpreadSwitch<MutantTrial, IReadOnlyDictionary<Instrument, Catch>> ForMutants =>
        For("mutant", usesAllCores: true, (MutantTrial trial) => new SpreadJob(Mutant: trial), result => result.Catches!);

    public static IEnumerable<Option> Options => [Spread, Data, Port];

    private static SpreadSwitch<TJob, TResult> For<TJob, TResult>(
        string unit, bool usesAllCores, Func<TJob, SpreadJob> pack, Func<SpreadResult, TResult> unpack) =>
        new(Options, (parsed, whyNot) => Of(parsed, whyNot) is not { } spread ? null : (work, threads, stopped) =>
        {
            var packed = new SpreadWork(
                work.Count, work.MaxPerJob, (first, count) => pack(work.JobOf(first, count)),
                (first, result) => work.Collect(first, unpack(result)));
            var here = new SpreadWorker(MachineIdentity.ConsoleName, threads, (job, token) => job.Run(AlgorithmIndex.Known, token));
            return spread.Share(packed with { UsesAllCores = usesAllCores }, unit, here, stopped).GetAwaiter().GetResult();
        });

    /// <param name="parsed">The command line.</param>
    /// <param name="whyNot">Why this command cannot be spread; null if it can.</param>
    /// <returns>Null without <c>--spread</c>.</returns>
    /// <exception cref="CommandFailed">No lab runs.</exception>
    public static SpreadLab? Of(ParseResult parsed, string? whyNot) =>
        parsed.GetRequiredValue(Spread) ? (whyNot is null ? new SpreadLab(LabAddress.Find(parsed, Data, Port)) : throw new BadInput(whyNot))
        : (parsed.IsGiven(Data) ? Data : parsed.GetRequiredValue(Port) != 0 ? (Option)Port : null) is { } stray
            ? throw new BadInput($"{stray.Name} names the lab whose machines share the work: add --spread.")
        : null;

    /// <summary>The lab's side, on the console's loopback port.</summary>
    public static void Map(IEndpointRouteBuilder routes, LabMachines machines)
    {
        routes.MapCall("/lab/machines", (string version, HttpContext _) => version == Version
            ? Task.FromResult(machines.RequireDoor().Machines.Where(machine => machine.IsPresent).ToDictionary(machine => machine.Name, machine => machine.Known.Cores))
            : throw new BadInput($"The lab runs ActorLab {Version} and this program is {SafeText.Shorten(version, 100)}: restart the lab and its machines with this build."));
        routes.MapCall("/lab/machines/{name}/work", (SpreadJob job, HttpContext context) =>
            machines.RequireDoor().Named($"{context.Request.RouteValues["name"]}").Call<SpreadResult>("work", job, Timeout.InfiniteTimeSpan, context.RequestAborted));
    }

    /// <summary>Does the work. Remarks go to standard error, so the report reads as it does on one machine.</summary>
    /// <param name="work">What to do.</param>
    /// <param name="unit">What an item is called.</param>
    /// <param name="here">This machine.</param>
    /// <param name="stopped">Ends it early.</param>
    /// <returns>See <see cref="WorkSharing.Interrupted"/>.</returns>
    public async Task<int> Share(SpreadWork work, string unit, SpreadWorker here, CancellationToken stopped)
    {
        SpreadJob.ReserveThreads();
        using var http = lab.Client(Timeout.InfiniteTimeSpan);
        var sharing = new WorkSharing(work, machine => Remark($"Machine {machine} dropped out; the others take over its {unit}s. {_failures.GetValueOrDefault(machine)}".TrimEnd()));
        var hasAnswered = false;
        await sharing.Run(Workers, stopped).ConfigureAwait(false);
        Remark($"Spread: {string.Join(", ", sharing.Shares.Select(share => $"{Counted.Of(share.Value, unit)} on {share.Key}").DefaultIfEmpty("nothing finished"))}.");
        return sharing.Interrupted;

        async Task<IReadOnlyList<SpreadWorker>> Workers(CancellationToken token)
        {
            try
            {
                var machines = await http.Call<Dictionary<string, int>>("lab/machines", Version, ListLimit, token).ConfigureAwait(false);
                hasAnswered = true;
                return [.. machines.Select(machine => new SpreadWorker(machine.Key, machine.Value, (job, ended) => Relay(http, machine.Key, job, ended))), here];
            }
            catch (MachineSilent e)
            {
                return hasAnswered ? [here] : throw new CommandFailed($"No lab answers on port {lab.Port} ({e.Message}).");
            }
        }
    }

    /// <summary>A job that fails elsewhere is done again. If the job itself is at fault, it ends up failing here, with its reason.</summary>
    private async Task<SpreadResult> Relay(HttpClient http, string machine, SpreadJob job, CancellationToken stopped)
    {
        try
        {
            var result = await http.Call<SpreadResult>($"lab/machines/{machine}/work", job, Timeout.InfiniteTimeSpan, stopped).ConfigureAwait(false);
            return result.Runs?.Runs == job.Seeds?.Count && (result.Catches is null) == (job.Mutant is null)
                && result.AppRuns?.Count == job.App?.Count
                ? result
                : throw new CommandFailed("The result is not that of the job.");
        }
        catch (Exception e) when (e is CommandFailed or BadInput)
        {
            _failures[machine] = SafeText.Escape(e.Message);
            throw new MachineSilent(e);
        }
    }

    private static void Remark(string sentence) => System.Console.Error.WriteLine(System.Console.IsErrorRedirected ? sentence : $"\r\u001b[K{sentence}");
}
