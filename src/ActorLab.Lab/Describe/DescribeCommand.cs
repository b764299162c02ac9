using System.CommandLine;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary><c>lab describe</c>: writes the first description of an application.</summary>
internal static class DescribeCommand
{
    private static readonly Argument<string[]> Paths = new("PATH")
    {
        Description = "A project, a folder, a compose file or an Aspire AppHost; or several projects",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<string> Out =
        Switches.Text("--out", "The description to write, which must not exist", "FILE", "named after PATH");

    private static readonly Option<string> Sql =
        Switches.Text("--sql", "A SQL file that every database of the lab's PostgreSQL starts from", "FILE", "none");

    public static Command Build()
    {
        var command = new Command(
            "describe",
            "Write a first description of your application, for lab simulate --app. It reads launch profiles, a compose file or an Aspire "
            + "AppHost, starts the programs in the simulation, and makes operations of the routes and messages that answer.\n\n"
            + "Exit code: 0 written; 2 bad input; 3 the application does not start in the simulation, or interrupted.");
        command.Arguments.Add(Paths);
        command.AddAll([Out, AppSwitches.Env, AppSwitches.Arg, Sql]);
        command.SetAction(Run);
        return command;
    }

    private static async Task<int> Run(ParseResult parsed)
    {
        var request = new AppRequest(parsed.GetRequiredValue(Paths))
        {
            Arguments = parsed.GetValue(AppSwitches.Arg) ?? [],
            Environment = parsed.GetRequiredValue(AppSwitches.Env),
            SqlFile = parsed.Given(Sql),
        };
        var view = new DescribeView(Renderers.For(PbmIo.OfProcess(), json: false));
        using var signals = new StopSignals();
        Described? described = null;
        var trouble = await SimulationTrouble.Of(Describe, signals.Token).ConfigureAwait(false);
        if ((trouble ?? described!.Survey.Trouble) is { } sentence)
        {
            WordWrap.WriteLine(System.Console.Error, Secrets.Hide(sentence));
            return ExitCode.Undecided;
        }

        view.ShowNext(described!);
        return ExitCode.Success;

        async Task Describe()
        {
            described = await new Describer(request, view.Remark, signals.Token).Write(parsed.Given(Out)).ConfigureAwait(false);
            view.Show(described);
        }
    }
}
