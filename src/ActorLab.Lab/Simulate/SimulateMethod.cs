using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab simulate --test</c>: one method under many schedules.</summary>
internal static class SimulateMethod
{
    private static readonly Option<string[]> App = new("--app")
    {
        Description = "The project, built dll or .cs file that has the method",
        HelpName = "PATH",
    };

    public static Command Build()
    {
        var command = new Command(
            "simulate",
            "Run one method with local actors under many schedules, in virtual time. It needs no test framework. Seed 1 is first come, "
            + $"first served, and a failure is shrunk to the fewest changes of that order.\n\n{SearchSwitches.ExitCodes}");
        command.AddAll(
        [
            App, SubjectSwitches.Test, AppSwitches.Env, SubjectSwitches.LoadAfresh, SubjectSwitches.Preempt, .. SearchSwitches.OfSeeds,
            AppSwitches.Allow,
        ]);
        command.SetAction(parsed => Run(parsed, RequestOf(parsed)));
        return command;
    }

    private static Task<int> Run(ParseResult parsed, SuiteRequest request) =>
        SeedsCommand.Run(parsed, request, nodes: null, (pool, view, stopped) => new MethodSearch(pool.Source, request, view, stopped));

    private static SuiteRequest RequestOf(ParseResult parsed)
    {
        var request = new SuiteRequest(
            SubjectSwitches.ReadMethod(parsed, parsed.GetRequiredValue(App)), SearchSwitches.SchedulesOf(parsed),
            SearchSwitches.SeedOf(parsed), SearchSwitches.RunsOf(parsed), SearchSwitches.RootOf(parsed))
        {
            PlainSeed = 1, // so that --seed alone names a schedule
            End = parsed.GetValue(SearchSwitches.KeepGoing) ? SearchEnd.Never : SearchEnd.AtFirstFailure,
        };
        return SearchSwitches.WithLimits(request, parsed);
    }
}
