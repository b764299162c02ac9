using System.CommandLine;
using System.Text.Json;
using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.PingPong;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Exhibits.Experiment;
using ActorLab.Workbench;

namespace ActorLab.Tests.Experiment;

public sealed class OwnExperimentTests : IDisposable
{
    private static readonly ScenarioParameter Sides = new("sides", "How many sides", 6, 2, 20);

    private static readonly ActorLab.Core.Experiment Dice = new(
        "dice", "What does a <die> average?", [Sides, ScenarioParameter.Switch("loaded", "It always shows its most")], (given, output, _) =>
        {
            var mean = given["loaded"] == 1 ? given["sides"] : (given["sides"] + 1) / 2.0;
            output.Table(["sides", "mean"], [[given["sides"], mean]]);
            output.Line("<b>fair</b>");
            return new { Mean = mean };
        });

    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-experiment-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(3.5)]
    [InlineData(10.5, "--sides", "20")]
    [InlineData(4, "--sides", "4", "--loaded", "on")]
    public async Task Parameters_are_options_and_the_figures_are_its_json(double mean, params string[] options)
    {
        using var figures = JsonDocument.Parse(await Run([Dice], ["dice", "--json", .. options]));
        Assert.Equal(mean, figures.RootElement.GetProperty("mean").GetDouble());
    }

    [Fact]
    public async Task What_it_writes_is_in_the_terminal_and_stays_text_on_the_page()
    {
        var path = Path.Combine(_folder, "dice.html");
        Assert.Matches(@"6 +3\.5", await Run([Dice], "dice", "--html", path));
        var page = await File.ReadAllTextAsync(path);
        Assert.All(["3.5", "&lt;b&gt;fair", "a &lt;die&gt; average"], text => Assert.Contains(text, page, StringComparison.Ordinal));
    }

    [Fact]
    public void A_program_has_the_experiments_of_its_algorithms_and_no_others()
    {
        Assert.Equal(
            ["cap", "pacelc", "double-spend", "selfish-mining", "finality", "isolation", "resolver", "ben-or", "shared-coin"],
            NamesOf(Classics.All));
        Assert.Equal(["ben-or", "dice"], NamesOf([BenOrAlgorithm.Value with { Aliases = ["coins"], Experiments = [Dice] }]));
        Assert.Empty(NamesOf([PingPongAlgorithm.Value with { Name = BenOrAlgorithm.Value.Name }]));

        static IEnumerable<string> NamesOf(Seq<Algorithm> algorithms) => AlgorithmExperiments.Of(algorithms).Select(one => one.Name);
    }

    [Fact]
    public async Task Mistakes_of_its_user_and_its_author_are_sentences()
    {
        await Refused("lab experiment needs the name of one: dice.", [Dice]);
        await Refused("No algorithm of this program has an experiment", []);
        await Refused("--sides=21 is out of range", [Dice], "dice", "--sides", "21");
        await Refused("--sides needs a whole number", [Dice], "dice", "--sides", "many");
        await Refused("Two experiments are called \"dice\"", [Dice, Dice]);
        await Refused("is called \"two dice\"", [Dice with { Name = "two dice" }]);
        await Refused("two options --sides", [Dice with { Parameters = [Sides, Sides] }]);
        await Refused("two options --json", [Dice with { Parameters = [Sides with { Name = "json" }] }]);
        var thrown = await Assert.ThrowsAsync<CommandFailed>(() =>
            Run([Dice with { Run = (_, _, _) => throw new IOException("It fell.") }], "dice"));
        Assert.Equal("The experiment dice failed: IOException: It fell.", thrown.Message);

        static async Task Refused(string sentence, Seq<ActorLab.Core.Experiment> experiments, params string[] arguments) => Assert.Contains(
            sentence, (await Assert.ThrowsAsync<BadInput>(() => Run(experiments, arguments))).Message, StringComparison.Ordinal);
    }

    private static async Task<string> Run(Seq<ActorLab.Core.Experiment> experiments, params string[] arguments)
    {
        await using var output = new StringWriter();
        var algorithms = new AlgorithmSet(() => [PingPongAlgorithm.Value with { Experiments = experiments }]);
        var command = ExperimentCommand.Build(algorithms, TemporaryPage.Start, () => new PbmIo(TextReader.Null, output, TextWriter.Null));
        var configuration = new InvocationConfiguration { EnableDefaultExceptionHandler = false, ProcessTerminationTimeout = null };
        Assert.Equal(ExitCode.Success, await command.Parse(arguments).InvokeAsync(configuration));
        return output.ToString();
    }
}
