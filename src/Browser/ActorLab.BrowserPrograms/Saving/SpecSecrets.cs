using System.Text.RegularExpressions;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Masks all that goes into the test project of a program. Each secret gets an environment variable, from which the spec takes it. If that
/// is not set, the program gets the stand-in, which is usually enough: a spec reaches nothing that checks a secret.
/// </summary>
internal sealed partial class SpecSecrets
{
    private readonly RunSources _sources;
    private readonly SecretSource _settings;
    private readonly Dictionary<NodeStart, (List<SecretSource> Arguments, List<SecretSource> Environment)> _starts;
    private readonly MaskedSources _masked;
    private readonly Secrets _known;

    public SpecSecrets(Dictionary<string, string> files, NodeSettings settings, LoadedProgram program, IEnumerable<string> typed)
    {
        _sources = new RunSources(files, program.Typed);
        (_settings, var written) = settings.Sources;
        _starts = program.Nodes.Distinct().ToDictionary(start => start, start => (
            SecretSource.Arguments(start.Manifest.Arguments),
            start.Manifest.Environment.Select(pair => SecretSource.Value(pair.Key, pair.Key, pair.Value)).ToList()));
        foreach (var line in typed)
        {
            _sources.AddTyped(line);
        }

        var ofStarts = _starts.Values.SelectMany(start => start.Arguments.Concat(start.Environment));
        _masked = new MaskedSources([.. ofStarts, _settings, written, .. _sources.All], needsWords: true);
        _known = new Secrets(_masked.Values.Select(secret => secret.Value));
        foreach (var secret in _masked.Values.Where(secret => secret.Places.Exists(place => place.Source != written)))
        {
            // A bare "PASSWORD" or "PWD" may be set for another reason.
            var name = NoName().Replace(secret.Name.Split("environmentVariables.")[^1], "_").Trim('_').ToUpperInvariant();
            name = name.Contains('_') ? name : $"SECRET_{name}".TrimEnd('_');
            Variables[Variables.ContainsKey(name) ? $"{name}_{Variables.Count + 1}" : name] = secret;
        }
    }

    /// <summary>The secrets, by the names of their variables.</summary>
    public OrderedDictionary<string, MaskedValue> Variables { get; } = [];

    public Dictionary<string, string> Files => _sources.Files.ToDictionary(file => file.Key, file => _masked.Mask(file.Value));

    /// <summary>Those of the page that take effect, each as <c>key = value</c>.</summary>
    public string[] Settings => _masked.Mask(_settings).Split('\n', StringSplitOptions.RemoveEmptyEntries);

    public IEnumerable<string> ArgumentsOf(NodeStart start) => _starts[start].Arguments.Select(source => _masked.Mask(source));

    public Dictionary<string, string> EnvironmentOf(NodeStart start) =>
        _starts[start].Environment.ToDictionary(source => source.Place, source => _masked.Mask(source));

    public string Typed(string line) => _masked.Mask(_sources.AddTyped(line));

    /// <summary>For what the program has printed, or a command of the run.</summary>
    public string Hide(string text) => SharedRun.MaskAll(text, _known, _masked.Values.Select(secret => secret.Value));

    /// <summary>
    /// C# for a masked text, with its secrets from the environment. One that is in the program's code or settings too keeps its stand-in,
    /// because a simulation runs those files as they are.
    /// </summary>
    public string ExpressionOf(string masked) => Literals.Quote(masked) + string.Concat(
        from variable in Variables
        where Regex.IsMatch(masked, $@"{Regex.Escape(variable.Value.StandIn)}(?!\d)") && !IsInProgram(variable.Value)
        let standIn = Literals.Quote(variable.Value.StandIn)
        select $".Replace({standIn}, Environment.GetEnvironmentVariable({Literals.Quote(variable.Key)}) ?? {standIn})");

    [GeneratedRegex("[^A-Za-z0-9_]+|(?<=[a-z])(?=[A-Z])")]
    private static partial Regex NoName();

    private bool IsInProgram(MaskedValue secret) => secret.Places.Exists(place =>
        _sources.Files.ContainsValue(place.Source) && !place.Source.Place.EndsWith("launchSettings.json", StringComparison.Ordinal));
}
