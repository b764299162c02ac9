using System.Reflection;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A played run of an algorithm's roles.</summary>
/// <param name="Algorithm">The algorithm.</param>
/// <param name="Subject">Which of its scenarios.</param>
/// <param name="Scenario">As it was built.</param>
/// <param name="Steps">In order of time.</param>
/// <param name="Verdicts">By property; empty if the run was not checked.</param>
public sealed record PlayedRoles(
    Algorithm Algorithm, SpecSubject Subject, Scenario Scenario, List<PlayedStep> Steps, Map<string, VerdictKind> Verdicts)
{
    /// <summary>The static member that holds the algorithm; null if the spec finds it by name in <see cref="Catalogue"/>.</summary>
    public MemberInfo? Holder { get; init; }

    /// <summary>An expression for a list of algorithms.</summary>
    public string Catalogue { get; init; } = "ActorLab.Lab.Classics.All";

    /// <summary>The namespace that the spec shares with edited code; null if it tests a compiled algorithm.</summary>
    public string? Namespace { get; init; }

    /// <inheritdoc cref="Literals.SeesInternals"/>
    public bool SeesInternals { get; init; }

    /// <summary>How many nodes the lab had.</summary>
    public int Nodes { get; init; }

    /// <summary>The settings that shaped the roles, as far as they are not the usual ones.</summary>
    public Map<string, string> Settings { get; init; }

    public IEnumerable<string> Broken => Verdicts.Keys.Where(name => Verdicts[name] == VerdictKind.Violated);

    /// <summary>The scenario's own, and those that its family promises for the end of a simulated run.</summary>
    public Seq<Property> Properties => !Subject.Nodes.IsEmpty && Subject.Form.Test.Family is { } family
        ? Scenario.Properties.AddRange(family.Promises(new ScenarioArguments(family.Name, family.Parameters, Subject.Parameters)))
        : Scenario.Properties;

    /// <summary>Of these properties, those that a finite run on real nodes can decide.</summary>
    public List<string> Checkable(IEnumerable<string> names) => [.. names.Where(name => name == Subject.Judge?.Property.Name
        || Scenario.Properties.Any(property => property.Name == name && property is Property.Always or Property.OfHistory))];

    /// <exception cref="BadInput">No spec could assert anything about this run.</exception>
    public SavedSpec ToSpec(XunitVersion xunit)
    {
        if (Scenario.Timing == Timing.SynchronousRounds)
        {
            throw new BadInput($"{Scenario.Name} assumes synchronous rounds, which real nodes do not guarantee, so no spec can check it.");
        }

        var asserted = Checkable(Verdicts.Keys.Where(name => Verdicts[name] is VerdictKind.Holds or VerdictKind.Violated));
        if (asserted.Count == 0 && !Broken.Any()
            && (!Verdicts.IsEmpty || Checkable(Scenario.Properties.Select(own => own.Name)).Count == 0))
        {
            throw new BadInput("A spec would have nothing to assert: go on until the verdict has evidence for a property.");
        }

        var script = new SpecScript(Subject.Nodes.IsEmpty ? NodeId.Range(Nodes) : Subject.Nodes);
        var literals = new Literals(script.Name) { SharesNamespace = Namespace is not null, SeesInternals = SeesInternals };
        new RoleSteps(this, script, literals).Write(asserted);

        var words = Subject.Form.Name.Split(':', '-').SkipWhile(word => word is "check" or "mutant").Where(word => word != "");
        var title = words.SelectMany(word => char.ToUpperInvariant(word[0]) + word[1..]).Where(char.IsAsciiLetterOrDigit);
        var name = $"Saved{string.Concat(title)}Spec";
        var declaration = $$"""
            public sealed class {{name}}(ITestOutputHelper output) : MultiNodeLabSpec(Options, output)
            {
                private static SpecOptions Options => {{OptionsWith(literals)}};

                [Fact]
                public Task The_properties_hold() => RunUntilDecidedAsync(async () =>
                {
            {{script.ToText()}}
                });
            }
            """;
        var scope = Namespace is null ? "" : $"namespace {Namespace};\n\n";
        return SavedSpec.Of(name, script, Broken, literals.Namespaces, scope + declaration, xunit);
    }

    private string OptionsWith(Literals literals)
    {
        List<string> arguments =
        [
            Holder is FieldInfo or PropertyInfo { GetMethod.IsPublic: true } && literals.CanName(Holder.DeclaringType!)
                ? $"{literals.NameOf(Holder.DeclaringType!)}.{Holder.Name}"
                : $"{Catalogue}.Single(algorithm => algorithm.Name == {Literals.Quote(Algorithm.Name)})",
            Literals.Quote(Subject.Form.Name),
        ];
        if (!Subject.Parameters.IsEmpty)
        {
            arguments.Add(Literals.Quote(string.Join(' ', Subject.Parameters.Select(pair => $"{pair.Key}={literals.Of(pair.Value)}"))));
        }

        var options = $"SpecOptions.For({string.Join(", ", arguments)})";
        var hocon = string.Join(", ", Settings.Select(setting => $"{setting.Key} = {setting.Value}"));
        var config = Settings.IsEmpty ? "" : $", Config = {Literals.Quote(hocon)}";
        return Subject.Nodes.IsEmpty ? $"{options} with {{ Nodes = {Nodes}{config} }}" : options;
    }
}
