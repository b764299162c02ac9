using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab simulate --app</c>: storms on the user's cluster.</summary>
internal static class SimulateApp
{
    private const string FromSettings = "from its settings";

    private static readonly Option<string> Faults = Switches.Text(
        "--faults", "wide, all, none, or names with optional rates such as crash=5s; none with --plan or --upgrade-from", "LIST",
        FaultTable.WideName);

    private static readonly Option<string> Plan = Switches.Text("--plan", "A fault plan as JSON, which every run gets", "FILE", "none");
    private static readonly Option<string> Time = Switches.Text("--time", "How long the faults go on", "TIME", FromSettings);
    private static readonly Option<int?> Rate = RunSwitches.Rate("Operations a second; each run draws its own rate if not given");

    private static readonly Option<string> Recovery =
        Switches.Text("--recovery", "How soon the nodes must serve after the faults end", "TIME", FromSettings);

    private static readonly Option<bool> Watch =
        Switches.Flag("--watch", "Search again whenever a source file is saved, the last failure first, until Ctrl-C");

    public static Command Build()
    {
        var command = new Command(
            "simulate",
            "Deterministic simulation testing of your Akka.NET application. A failure is shrunk, explained and saved.\n\n"
            + "Faults. TIME is the mean time between two, which follows the cluster's settings if it is left out. After clock=, it is how "
            + $"far the clocks may be off (1s by default).\n{FaultHelp.For(FaultHosts.SimulatedApplication)}\n\n"
            + SearchSwitches.ExitCodes);
        command.AddAll(
            [AppSwitches.App, .. SubjectSwitches.OfCluster, Faults, Plan, Time, Rate, Recovery, Watch, .. SearchSwitches.OfSeeds]);
        command.SetAction(parsed => Run(parsed, RequestOf(parsed)));
        return command;
    }

    private static Task<int> Run(ParseResult parsed, ClusterRequest request)
    {
        if (parsed.GetValue(Watch))
        {
            return SeedsCommand.Watch(parsed, request);
        }

        return SeedsCommand.Run(parsed, request, request.Nodes, (pool, view, stopped) =>
        {
            request.RequireFaultsFor(pool.Source.Application);
            return new SeedSearch(pool, request, view, stopped);
        });
    }

    private static ClusterRequest RequestOf(ParseResult parsed)
    {
        var (app, nodes) = SubjectSwitches.ReadCluster(parsed);
        var plan = parsed.Given(Plan);
        var faults = parsed.Given(Faults) ?? (plan is null && app.UpgradeFrom is null ? FaultTable.WideName : FaultList.None);
        FaultList.Parse(faults, FaultHosts.SimulatedApplication); // a mistyped fault is refused before the application is built
        var options = new StormOptions(faults)
        {
            Plan = plan is null ? null : SimulateCommand.PlanIn(plan),
            Time = parsed.GivenTime(Time),
            Rate = parsed.GetValue(Rate),
            Recovery = parsed.GivenTime(Recovery),
            Schedules = SearchSwitches.SchedulesOf(parsed),
        };
        RunSwitches.RequirePlannable(options.Time);
        var keepsGoing = parsed.GetValue(SearchSwitches.KeepGoing);
        var seed = SearchSwitches.SeedOf(parsed);
        var request = new ClusterRequest(app, options, seed, SearchSwitches.RunsOf(parsed), SearchSwitches.RootOf(parsed))
        {
            Nodes = nodes,
            PlanFile = plan,
            GoesOn = run => keepsGoing || run.Verdict == VerdictKind.Holds,
        };
        return SearchSwitches.WithLimits(request, parsed);
    }
}
