using System.CommandLine;
using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The switches with which <c>lab up</c> and <c>lab test</c> take a user's application.</summary>
internal static class AppSwitches
{
    private const string Labs = "lab";

    public static readonly Option<string[]> App = new("--app")
    {
        Description = "Run your own Akka.NET application: a project, a built dll, or a .cs file that describes it. "
            + "Repeat it for several programs, each as PATH:COUNT or PATH:COUNT:ROLE,ROLE. The name akka is the built-in one",
        HelpName = "PATH",
    };

    public static readonly Option<string[]> Arg =
        new("--arg") { Description = "An argument for the application; repeatable", HelpName = "TEXT" };
    public static readonly Option<IReadOnlyDictionary<string, string>> Env = Switches.Pairs("--env", "The application's environment");

    public static readonly Option<string> SeedNodes =
        Switches.Choice("--seed-nodes", "Who sets the order of Akka's seed nodes", Labs, Labs, AppRequest.AsConfigured);

    private static readonly Option<string> Journal =
        Switches.Choice("--journal", "Which database the application's journal writes to", Labs, Labs, AppRequest.AsConfigured);

    private static readonly Option<bool> RefuseConnections =
        Switches.Flag("--refuse-connections", "Refuse connections that leave the lab, unless --allow names them. This is always on");

    public static Option<string[]> Allow { get; } = new(Allowance.Switch)
    {
        Description = "Let the application reach this HOST or HOST:PORT, or change this file or folder, outside the lab; repeatable",
        HelpName = "ADDRESS|PATH",
    };

    /// <summary>For commands that have no <c>--settings</c> of their own.</summary>
    public static Option<IReadOnlyDictionary<string, string>> Settings { get; } =
        Switches.Pairs("--settings", "HOCON settings that override the application's");

    public static Option<string> Sql { get; } =
        Switches.Text("--sql", "With --store postgres: a SQL file that every database starts from", "FILE", "none");

    public static Option<bool> FailOnAkkaGaps { get; } =
        Switches.Flag(AppRequest.FailOnAkkaGaps, "Count the known gaps of Akka's resolver as the application's failures");

    /// <summary>Only <c>lab up</c> has it.</summary>
    public static Option<bool> Messages { get; } =
        Switches.Flag("--messages", "Record the application's messages, to follow a request in the live page and with message follow");

    public static IEnumerable<Option> All => [App, Arg, Env, SeedNodes, Journal, Allow, RefuseConnections];

    /// <param name="parsed">The command line.</param>
    /// <param name="settings">What its <c>--settings</c> say.</param>
    /// <param name="others">Its switches that do not apply to an application.</param>
    /// <returns>Null without <c>--app</c>.</returns>
    /// <exception cref="BadInput">A switch is given that has no effect.</exception>
    public static AppRequest? Read(ParseResult parsed, IReadOnlyDictionary<string, string> settings, IEnumerable<Option> others)
    {
        if (parsed.GetValue(App) is not { Length: > 0 } apps)
        {
            return All.Concat([FailOnAkkaGaps, Messages]).FirstOrDefault(parsed.IsGiven) is { } stray
                ? throw new BadInput($"{stray.Name} is for an application: add --app PATH.")
                : null;
        }

        return Read(apps, parsed, settings, others);
    }

    /// <summary>The same for an application that is named in another way.</summary>
    public static AppRequest Read(
        string[] apps, ParseResult parsed, IReadOnlyDictionary<string, string> settings, IEnumerable<Option> others)
    {
        if (others.FirstOrDefault(parsed.IsGiven) is { } other)
        {
            throw new BadInput($"{other.Name} does not apply to an application: leave it out.");
        }

        return RequestFor(apps, parsed, settings) with
        {
            KeepsJournal = parsed.GetRequiredValue(Journal) != Labs,
            RecordsMessages = parsed.GetValue(Messages),
            Allowed = AllowedBy(parsed),
        };
    }

    /// <returns>Null without <see cref="Allow"/>.</returns>
    /// <exception cref="BadInput">A value is neither an address nor a path.</exception>
    public static List<string>? AllowedBy(ParseResult parsed) =>
        parsed.GetValue(Allow) is { Length: > 0 } given ? AllowedEntries.Read(given) : null;

    /// <summary>The same for a simulated method, which can write real files, and reaches no real address.</summary>
    public static List<string>? PathsAllowedBy(ParseResult parsed)
    {
        var allowed = AllowedBy(parsed);
        return allowed?.Find(entry => !Path.IsPathFullyQualified(entry)) is { } address
            ? throw new BadInput($"A simulation reaches no real address: leave {Allow.Name} {address} out.")
            : allowed;
    }

    /// <summary>Reads the switches that mean the same on processes and in a simulation.</summary>
    public static AppRequest RequestFor(string[] apps, ParseResult parsed, IReadOnlyDictionary<string, string> settings) => new(apps)
    {
        Arguments = parsed.GetValue(Arg) ?? [],
        Environment = parsed.GetRequiredValue(Env),
        Settings = settings,
        KeepsSeeds = parsed.Given(SeedNodes) == AppRequest.AsConfigured,
        ForcesSeeds = parsed.Given(SeedNodes) == Labs,
        FailsOnAkkaGaps = parsed.GetValue(FailOnAkkaGaps),
    };

    /// <summary>Adds whether the lab starts a PostgreSQL of its own, and <see cref="Sql"/>.</summary>
    /// <exception cref="BadInput">There is a SQL file, and no such server.</exception>
    public static AppRequest WithPostgres(this AppRequest app, ParseResult parsed, bool isOwn) => parsed.IsGiven(Sql) && !isOwn
        ? throw new BadInput($"{Sql.Name} {FaultTable.NeedsOwnPostgres}")
        : app with { UsesPostgres = isOwn, SqlFile = parsed.Given(Sql) };
}
