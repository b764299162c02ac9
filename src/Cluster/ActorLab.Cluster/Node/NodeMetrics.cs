using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using OpenTelemetry.Metrics;

namespace ActorLab.Cluster;

/// <summary>
/// The node in numbers, as instruments of OpenTelemetry; <c>GET /metrics</c> has them in the form of Prometheus. All but the
/// durations are read when somebody asks.
/// </summary>
internal sealed class NodeMetrics
{
    private readonly LabNode _node;
    private readonly ScenarioCatalogue _catalogue;
    private readonly FewWords _words = new();

    public NodeMetrics(LabNode node, ScenarioCatalogue catalogue, IMeterFactory meters)
    {
        (_node, _catalogue) = (node, catalogue);
        var meter = meters.Create(Timings.MeterName);
        meter.CreateObservableCounter("actorlab.turns", () => ByRole(role => role.Counts.Turns, "input"), "{turn}", "Turns, by what started them.");
        meter.CreateObservableCounter("actorlab.messages.sent", () => ByRole(role => role.Counts.Sent, "type"), "{message}", "Messages that left a role.");
        meter.CreateObservableCounter("actorlab.messages.received", () => ByRole(role => role.Counts.Received, "type"), "{message}", "Messages and operations that came to a role.");
        meter.CreateObservableCounter("actorlab.role.changes", () => ByRole(role => role.Counts.Changes, "to"), "{change}", "Role state changes, such as becoming leader.");
        meter.CreateObservableCounter("actorlab.disk.syncs", () => ByRole(role => role.Commits), "{sync}", "Journal events that were made durable.");
        meter.CreateObservableCounter("actorlab.disk.turns", () => ByRole(role => role.DurableTurns), "{turn}", "Turns with a changed disk in those events.");
        meter.CreateObservableCounter("actorlab.links.redials", () => _node.Started ? _node.Links.Redials : 0, "{redial}", "Reconnections to a peer whose link was silent although not cut.");
        meter.CreateObservableGauge("actorlab.role.running", () => ByRole(role => role.Running ? 1 : 0), description: "1 while the role runs, 0 while it is down or halted.");
        meter.CreateObservableGauge("actorlab.role.fact", Facts, description: "Numeric values in a role's state, such as its term and its commit index.");
        meter.CreateObservableGauge("actorlab.role.word", Words, description: "1 for each word in a role's state that is one of few, such as leader.");
    }

    public static void AddTo(IServiceCollection services) => services.AddOpenTelemetry()
        .WithMetrics(metrics => metrics.AddMeter(Timings.MeterName, "System.Runtime").AddPrometheusExporter());

    private IEnumerable<Measurement<long>> ByRole(Func<HostedRole, long> value) =>
        Roles().Select(of => new Measurement<long>(value(of.Role), Tags(of)));

    private IEnumerable<Measurement<long>> ByRole(Func<HostedRole, IEnumerable<(string, long)>> values, string tag) =>
        Roles().SelectMany(of => values(of.Role).Select(value => new Measurement<long>(value.Item2, [.. Tags(of), new(tag, value.Item1)])));

    private IEnumerable<Measurement<double>> Facts() => Inspected().SelectMany(of => of.Facts
        .Select(fact => (fact.Key, Number: AsNumber(fact.Value)))
        .Where(fact => fact.Number is not null)
        .Select(fact => new Measurement<double>(fact.Number!.Value, [.. of.Tags, new("fact", fact.Key)])));

    private IEnumerable<Measurement<long>> Words() => Inspected().SelectMany(of => of.Facts
        .Where(fact => fact.Value is string word && _words.Admits(of.Scenario, of.Role, fact.Key, word))
        .Select(fact => new Measurement<long>(1, [.. of.Tags, new("fact", fact.Key), new("is", fact.Value)])));

    private static double? AsNumber(object? value) => value switch
    {
        bool flag => flag ? 1 : 0,
        int number => number,
        long number => number,
        double number => number,
        _ => null,
    };

    private IEnumerable<(string Scenario, string Role, KeyValuePair<string, object?>[] Tags, IReadOnlyDictionary<string, object?> Facts)> Inspected()
    {
        foreach (var of in Roles())
        {
            if (of.Role.DurableState is { } state
                && _catalogue.Find(of.Scenario.Name).FactsOf(of.Role.Address.Role, state) is { } facts)
            {
                yield return (of.Scenario.Name, of.Role.Address.Role, Tags(of), facts);
            }
        }
    }

    private IEnumerable<(HostedScenario Scenario, HostedRole Role)> Roles() =>
        _node.Scenarios.SelectMany(scenario => scenario.Roles.Select(role => (scenario, role)));

    private static KeyValuePair<string, object?>[] Tags((HostedScenario Scenario, HostedRole Role) of) =>
        [new("scenario", of.Scenario.Name), new("role", of.Role.Address.Role)];
}
