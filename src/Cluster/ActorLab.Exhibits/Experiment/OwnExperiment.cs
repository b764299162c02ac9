using System.CommandLine;
using System.Text.Json;
using System.Text.RegularExpressions;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>One of an algorithm's <see cref="Algorithm.Experiments"/>. Its code is a user's, so its mistakes become sentences.</summary>
internal sealed partial class OwnExperiment : IExperiment
{
    private readonly Core.Experiment _declared;
    private readonly List<(ScenarioParameter Parameter, Option<string> Option)> _options;

    /// <exception cref="BadInput">A name cannot be typed, or two options would have the same.</exception>
    public OwnExperiment(Core.Experiment declared)
    {
        var names = declared.Parameters.Select(parameter => parameter.Name).ToList();
        if (names.Prepend(declared.Name).FirstOrDefault(name => !Word().IsMatch(name)) is { } odd)
        {
            throw new BadInput($"An experiment or a parameter of one is called \"{SafeText.Shorten(odd, 60)}\": "
                + "use lowercase letters, digits and hyphens.");
        }

        if (names.Concat(["html", "json", "help"]).CountBy(name => name).FirstOrDefault(same => same.Value > 1).Key is { } twice)
        {
            throw new BadInput($"The experiment {declared.Name} would have two options --{twice}: rename that parameter.");
        }

        _declared = declared;
        _options = [.. declared.Parameters.Select(one =>
            (one, Switches.Text($"--{one.Name}", $"{one.Summary}, {one.Wanted}", "VALUE", one.Write(one.Default))))];
    }

    public string Name => _declared.Name;

    public string Question => _declared.Question;

    public IEnumerable<Option> Options => _options.Select(one => one.Option);

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var values = _options.Where(one => given.IsGiven(one.Option))
            .ToDictionary(one => one.Parameter.Name, one => Read(one.Parameter, given.GetRequiredValue(one.Option)));
        var arguments = GivenValues.ArgumentsOf(Name, _declared.Parameters, values);
        try
        {
            // On another thread, so that Ctrl-C also ends one that never looks at its token.
            var figures = await Task.Run(() => _declared.Run(arguments, output, stopped), stopped).WaitAsync(stopped).ConfigureAwait(false);
            return new Findings(JsonSerializer.SerializeToElement(figures, OutputJson.Options), []);
        }
        catch (Exception e) when (e is not (BadInput or CommandFailed or OutOfMemoryException) && !stopped.IsCancellationRequested)
        {
            throw new CommandFailed($"The experiment {Name} failed: {e.GetType().Name}: {SafeText.Shorten(e.Message, 500)}");
        }
    }

    private static int Read(ScenarioParameter parameter, string text)
    {
        try
        {
            return parameter.Read(text);
        }
        catch (FormatException e)
        {
            throw new BadInput($"--{e.Message}");
        }
    }

    [GeneratedRegex(@"^[a-z][a-z0-9-]{0,59}\z")]
    private static partial Regex Word();
}
