using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Parsing;
using ActorLab.Console;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Lab;

/// <summary>
/// <c>lab simulate</c> has four modes. Each is a command of its own, with its own switches, defaults and help. This picks the one that a
/// command line means, and has the help that lists all four.
/// </summary>
internal sealed class SimulateModes
{
    public const string Name = "simulate";

    private const string Usage = """
        Run a deterministic simulation under faults. There are four modes. Add --help to one for what its options mean.

        scenario  lab simulate raft                    an algorithm; --list names them all
        app       lab simulate --app PATH              your own Akka.NET cluster
        test      lab simulate --app PATH --test NAME  one method with local actors
        tests     lab simulate --tests PATH            each test of a project

        The list below says which modes have each option.
        """;

    private static readonly ArgumentArity OneOrMore = ArgumentArity.OneOrMore;

    private readonly Argument<string> _scenarioName = new("name") { Arity = ArgumentArity.ZeroOrOne, Description = "The scenario" };
    private readonly Mode _scenario;
    private readonly Mode _app = new("app", "an application", SimulateApp.Build());
    private readonly Mode _method = new("test", "--test", SimulateMethod.Build());
    private readonly Mode _tests = new("tests", "--tests", SimulateTests.Build());

    public SimulateModes(AlgorithmSet algorithms)
    {
        _scenario = new("scenario", "a scenario", SimulateCommand.Build(algorithms, SpreadLab.ForSeeds));
        Overview = new Command(Name, Usage) { _scenarioName };
        var switches = from mode in (Mode[])[_scenario, _app, _method, _tests]
                       from option in mode.Command.Options
                       group (mode, option) by option.Name;
        Overview.AddAll(switches.Select(same => InOverview([.. same])));
    }

    /// <summary>It has the switches of all modes, and reads none of their values.</summary>
    public Command Overview { get; }

    /// <param name="words">The command line, from <see cref="Name"/> on.</param>
    /// <exception cref="BadInput">It has a switch of another mode.</exception>
    public ParseResult Parse(IReadOnlyList<string> words)
    {
        var overview = ParseWith(Overview, words);
        var given = overview.CommandResult.Children.OfType<OptionResult>().Where(result => !result.Implicit)
            .Select(result => result.Option.Name).ToList();
        var wantsHelp = overview.Action is HelpAction;
        var mode = given.Contains("--tests") ? _tests
            : given.Contains("--test") && (given.Contains("--app") || wantsHelp) ? _method
            : given.Contains("--app") ? _app
            : _scenario;
        var hasName = overview.GetResult(_scenarioName) is { Tokens.Count: > 0 };
        if (wantsHelp && mode == _scenario && !hasName && !given.Contains("--list"))
        {
            return overview;
        }

        if (!wantsHelp)
        {
            RefuseOthers(mode, Overview.Options.Where(option => given.Contains(option.Name)), hasName && overview.Errors.Count == 0);
        }

        return ParseWith(mode.Command, words);
    }

    private static ParseResult ParseWith(Command command, IReadOnlyList<string> words) =>
        new RootCommand("ActorLab") { command }.Parse(words);

    /// <summary>A switch that is parsed like the modes' own, and whose help names those modes with their defaults.</summary>
    private static Option InOverview(List<(Mode Mode, Option Option)> same)
    {
        var own = same[0].Option;
        Option option = own.ValueType == typeof(bool)
            ? new Option<bool>(own.Name, [.. own.Aliases])
            : new Option<string[]>(own.Name, [.. own.Aliases]) { Arity = own.Arity.MinimumNumberOfValues == 0 ? own.Arity : OneOrMore };
        option.HelpName = own.HelpName;
        option.AllowMultipleArgumentsPerToken = own.AllowMultipleArgumentsPerToken;

        var byDefault = same.GroupBy(one => DefaultOf(one.Option), one => one.Mode.Label)
            .Select(group => (Modes: string.Join(", ", group), Default: group.Key));
        option.Description = string.Join("; ", byDefault.Select((one, place) =>
            one.Default is null ? one.Modes
            : place == 0 ? $"{one.Modes} [default: {one.Default}]"
            : $"{one.Modes} (default {one.Default})"));
        return option;
    }

    private static string? DefaultOf(Option option) =>
        option.HasDefaultValue && option.GetDefaultValue() is (string or int) and var value ? $"{value}" : null;

    private void RefuseOthers(Mode mode, IEnumerable<Option> given, bool hasName)
    {
        if (given.FirstOrDefault(option => !mode.Has(option)) is { } stray)
        {
            throw new BadInput(
                mode != _scenario ? SubjectSwitches.DoesNotApply(stray, mode.Noun)
                : _app.Has(stray) || _method.Has(stray) ? $"{stray.Name} is for an application: add --app PATH."
                : $"{stray.Name} is for tests: add --tests PATH.");
        }

        if (hasName && mode != _scenario)
        {
            throw new BadInput($"lab simulate takes a scenario or {(mode == _tests ? "--tests" : "--app")}, not both.");
        }
    }

    /// <param name="Label">Its name in the overview.</param>
    /// <param name="Noun">Its name in a sentence.</param>
    /// <param name="Command">Its switches and its action.</param>
    private sealed record Mode(string Label, string Noun, Command Command)
    {
        public bool Has(Option option) => Command.Options.Any(own => own.Name == option.Name);
    }
}
