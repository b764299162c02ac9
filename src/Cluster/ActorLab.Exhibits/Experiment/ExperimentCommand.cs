using System.CommandLine;
using System.Text.Json;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using Command = System.CommandLine.Command;

namespace ActorLab.Exhibits.Experiment;

/// <summary>One subcommand of <c>lab experiment</c>.</summary>
internal interface IExperiment
{
    string Name { get; }

    /// <summary>The question that it answers: its help, and the heading of its page.</summary>
    string Question { get; }

    IEnumerable<Option> Options { get; }

    /// <summary>Lines and tables that it writes go to the terminal at once, and onto the page.</summary>
    Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped);
}

internal sealed class ExperimentOutput(Action<Output> write) : OutputWriter(write)
{
    public void Progress(string text) => Write(new Output.Progress(text));
}

/// <param name="Figures">What <c>--json</c> prints.</param>
/// <param name="Panels">What <c>--html</c> draws.</param>
internal sealed record Findings(object Figures, IReadOnlyList<Panel> Panels)
{
    /// <summary>Sentences of the terminal that say how far the figures can be trusted.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The warnings, the plots, and then what else the terminal showed.</summary>
    public ReportPage PageOf(string question, IEnumerable<Output> said) => new(
        question,
        [
            .. Warnings.Select(warning => ReportPart.Paragraph(Cell.Warn(warning))),
            .. Panels.Select(panel => ReportPart.Section(panel.Title, ReportPart.Paragraph(panel.Sentence), ReportPart.Plots(panel.Plots))),
            .. said.Where(output => !IsWarning(output)).Select(ReportPart.Of),
        ]);

    private bool IsWarning(Output output) => output is Output.Line { Parts: [var only] } && Warnings.Contains(only.Text);
}

/// <summary>One subject of an experiment: its result in a sentence, and the plots that show it.</summary>
internal sealed record Panel(string Title, string Sentence, IReadOnlyList<Plot> Plots);

/// <summary><c>lab experiment</c>.</summary>
public static class ExperimentCommand
{
    /// <inheritdoc cref="AlgorithmExperiments.Of" path="/exception" />
    public static Command Build(AlgorithmSet algorithms, StartLab start, Func<PbmIo> openIo)
    {
        var command = new Command(
            "experiment", "Measure what a theorem means in practice, such as CAP for real stores.");
        var experiments = AlgorithmExperiments.Of(algorithms.All);
        foreach (var experiment in experiments)
        {
            command.Subcommands.Add(For(experiment, start, openIo));
        }

        command.SetAction((Func<ParseResult, int>)(_ => throw new BadInput(experiments.Count == 0
            ? "No algorithm of this program has an experiment: add one to its Experiments."
            : $"lab experiment needs the name of one: {string.Join(", ", experiments.Select(experiment => experiment.Name))}.")));
        return command;
    }

    private static Command For(IExperiment experiment, StartLab start, Func<PbmIo> openIo)
    {
        var html = new Option<string?>("--html") { Description = "Write one offline page with plots", HelpName = "FILE" };
        var json = Switches.Flag("--json", "Print the figures as one JSON object");
        var command = new Command(experiment.Name, experiment.Question);
        command.AddAll(experiment.Options.Append(html).Append(json));
        command.SetAction(async given =>
        {
            using var signals = new StopSignals();
            try
            {
                await Run(experiment, start, openIo(), given, given.GetValue(html), given.GetValue(json), signals.Token)
                    .ConfigureAwait(false);
                return ExitCode.Success;
            }
            catch (OperationCanceledException) when (signals.Token.IsCancellationRequested)
            {
                throw new CommandFailed("The experiment was stopped.");
            }
        });
        return command;
    }

    private static async Task Run(
        IExperiment experiment, StartLab start, PbmIo io, ParseResult given, string? page, bool json, CancellationToken stopped)
    {
        if (page is not null)
        {
            WholeFile.Try(page, "The page");
        }

        var renderer = json ? new PlainRenderer(TextWriter.Null, io.Error) : Renderers.For(io, json: false);
        var said = new List<Output>();
        var output = new ExperimentOutput(one =>
        {
            said.Add(one);
            renderer.Show(one);
        });
        var findings = await experiment.Run(given, output, start, stopped).ConfigureAwait(false);
        foreach (var panel in findings.Panels)
        {
            renderer.Show(new Output.Line([Cell.Strong($"{panel.Title}: "), panel.Sentence]));
        }

        if (json)
        {
            await io.Out.WriteLineAsync(JsonSerializer.Serialize(findings.Figures, OutputJson.Options)).ConfigureAwait(false);
            await io.Out.FlushAsync(stopped).ConfigureAwait(false);
        }

        if (page is not null)
        {
            findings.PageOf(experiment.Question, said).Save(page);
            renderer.Show(new Output.Line([findings.Panels.Count > 0 ? $"The plots are in {page}." : $"The page is in {page}."]));
        }
    }
}
