namespace ActorLab.Playground;

/// <summary>The commands of the palette <c>model</c>.</summary>
internal static class ModelSyntax
{
    public const string Summary = "Step through a scenario or mutant in the model checker, as lessons do. No process takes part.";

    private static readonly Parameter AtOnce = Parameter.Flag("at-once", "a lesson's stage shows only the result");

    public static Command Open { get; } = FaultSyntax.Of(
        "model open single-decree-paxos --crashes 1", "Begins a run in which you choose each step.",
        [
            Parameter.Text("name", "one from lab check --list, or a mutant", 100),
            Parameter.Text("set", "parameters, such as acceptors=3,ballots=2").AsSwitch(),
            Parameter.Text("property", "the properties to check, separated by semicolons; a run ends at its first violation").AsSwitch(),
            Parameter.Text("start", "a pattern for the initial state, if there are several").AsSwitch(),
            Budget("crashes", "how often nodes may crash"),
            Budget("drops", "how many messages may be lost"),
            Budget("duplicates", "how many messages may arrive twice"),
            Parameter.Flag("lossy", "any number of messages may be lost"),
            Parameter.Flag("fifo", "the messages of one link arrive in order"),
            Parameter.Flag("one-copy", "keep only one copy of a message in flight"),
            Parameter.Flag("as-caught", "use the parameters and faults with which the checker catches this mutant"),
            Parameter.Flag("quick-local", "a message within a node arrives at once"),
        ]);

    public static Command Offers { get; } = FaultSyntax.Of("model offers", "Lists what can happen next.", []);

    public static Command Take { get; } = FaultSyntax.Of(
        "model take \"n1 crashes\"", "For each pattern in turn, takes the first offer that matches it.",
        [Parameter.Text("steps", "patterns, separated by semicolons"), AtOnce]);

    public static Command Move { get; } = FaultSyntax.Of(
        "model move \"n1 crashes\"", "Takes exactly one offer, as a click on the stage does.",
        [Parameter.Text("move", "what model offers lists in square brackets", 4_000)]);

    public static Command Deliver { get; } =
        OnMessages("model deliver --except n3", "Delivers messages, the oldest first, until none is left. No timer expires.");

    public static Command Drop { get; } = OnMessages("model drop n3", "Loses messages that are under way.");

    public static Command Show { get; } = FaultSyntax.Of("model show", "Shows the actors, the messages under way and the verdicts.", []);

    public static Command Check { get; } = FaultSyntax.Of(
        "model check", "Searches all that can follow, and takes the shortest way to a violation if there is one.", []);

    public static Command Values { get; } = FaultSyntax.Of("model values", "Finds the values that can still be decided.", []);

    public static Command Mark { get; } =
        FaultSyntax.Of("model mark before", "Gives this moment a name.", [Parameter.Text("name", "any word", 40)]);

    public static Command Back { get; } =
        FaultSyntax.Of("model back before", "Returns to a marked moment.", [Parameter.Text("name", "that of the mark", 40)]);

    public static Command History { get; } = FaultSyntax.Of(
        "model history \"Ann writes 1 0-6; Bob reads 1 2-4\"", "Begins a history whose operations you put in order.",
        [Parameter.Text("operations", "who reads or writes which number, and from when to when; separated by semicolons")]);

    public static Command Place { get; } =
        FaultSyntax.Of("model place Ann", "Makes an operation the next one of the order.", [Parameter.Text("who", "its person", 20)]);

    public static Command Order { get; } =
        FaultSyntax.Of("model order", "Shows the order so far, and asks the checker whether the history has one.", []);

    public static bool IsAtOnce(CommandContext c) => c.Flag(AtOnce.Name);

    public static string[] PatternsIn(CommandContext c, string parameter) =>
        c.TextOrNull(parameter)?.Split(';', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <exception cref="BadInput">The arguments of <see cref="Open"/> name something unknown.</exception>
    public static Setup SetupOf(AlgorithmSet algorithms, CommandContext c)
    {
        var family = CheckFamily.Find(algorithms, c.Text("name"));
        if (c.Flag("as-caught"))
        {
            if (c.TextOrNull("set") is not null)
            {
                throw new BadInput("--as-caught chooses the parameters, so leave out --set.");
            }

            var setting = algorithms.Mutants.FirstOrDefault(mutant => mutant.Family.Name == family.Name)?.Check
                ?? throw new BadInput($"{family.Name} is not a mutant that the checker catches, so leave out --as-caught.");
            return new Setup(family.Name, true, setting.Values.ToDictionary())
            {
                Properties = [.. PatternsIn(c, "property")],
                World = setting.World,
            };
        }

        return new Setup(family.Name, true, Setup.ValuesOf(family.Name, family.Parameters, c.TextOrNull("set")?.Split(',') ?? []))
        {
            Properties = [.. PatternsIn(c, "property")],
            World = new CheckWorld
            {
                Crashes = (int?)c.IntegerOrNull("crashes"),
                Drops = (int?)c.IntegerOrNull("drops"),
                Duplicates = (int?)c.IntegerOrNull("duplicates"),
                Lossy = c.Flag("lossy"),
                Fifo = c.Flag("fifo"),
                OneCopy = c.Flag("one-copy"),
            },
        };
    }

    private static Parameter Budget(string name, string description) =>
        Parameter.Integer(name, description).AsSwitch().Between(0, Setup.MaxFaults);

    private static Command OnMessages(string example, string description) => FaultSyntax.Of(
        example, description,
        [
            Parameter.Text("only", "patterns for messages such as \"Prepare from n1 to n2\", separated by semicolons").Optional(),
            Parameter.Text("except", "patterns for the messages to leave under way").AsSwitch(),
            Parameter.Text("until", "stop after a step that matches this pattern").AsSwitch(),
            AtOnce,
        ]);
}
