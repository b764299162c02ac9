using System.Collections.Concurrent;
using ActorLab.Console;
using Akka.Actor;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorLab.Cluster;

/// <summary>A scenario that nodes can run, with what it wants of Akka and of the control port.</summary>
public record ScenarioEntry : ClusterForm
{
    public ScenarioEntry(ClusterForm form)
        : base(form)
    {
    }

    /// <summary>What a role's state says to people, in order; null for a role that has nothing to say.</summary>
    public IReadOnlyDictionary<string, object?>? FactsOf(string role, object state) => Inspectors.TryGetValue(role, out var inspect)
        ? new OrderedDictionary<string, object?>(inspect(ReliableLinks.RoleState(state)).Select(fact => KeyValuePair.Create(fact.Name, fact.Value)))
        : null;

    /// <summary>What else begins on a node with the scenario's roles; null for most.</summary>
    public Action<ActorSystem>? Started { get; init; }

    /// <summary>Ends that when the scenario stops, within the time that is left for it; null for most.</summary>
    public Func<ActorSystem, TimeSpan, Task>? Stopped { get; init; }

    /// <summary>Replaces <see cref="LiveForm.Rows"/> for a scenario whose state is not in roles.</summary>
    public Func<LabNode, HostedScenario, Task<Seq<StateRow>>>? ReadRows { get; init; }

    /// <summary>The actor whose state those rows show.</summary>
    public OwnActor? OwnActor { get; init; }

    /// <summary>Adds the scenario's own HTTP routes to the control port, behind its token check.</summary>
    public Action<IEndpointRouteBuilder, LabNode>? MapRoutes { get; init; }

    /// <summary>Replaces the console commands derived from the form, for a scenario without roles to take operations.</summary>
    public Func<ILabNodes, IReadOnlyList<Command>>? Commands { get; init; }
}

/// <summary>A protocol of another system, which a node serves on a port of its own where it was asked to, over HTTP/2.</summary>
/// <param name="AddServices">What it needs.</param>
/// <param name="Use">Handles the requests. No check of the control port is before it: it wants the lab's token by itself.</param>
public sealed record ClientApi(Action<IServiceCollection, LabNode, NodeConfig, string> AddServices, Action<IApplicationBuilder> Use);

/// <summary>The scenarios that a node process can run.</summary>
public sealed class ScenarioCatalogue
{
    private readonly IEnumerable<ScenarioEntry> _entries;
    private readonly Func<string> _build;
    private readonly ConcurrentDictionary<string, ScenarioEntry> _found = new();

    public ScenarioCatalogue(params IReadOnlyList<ScenarioEntry> entries)
        : this(entries, () => "")
    {
    }

    /// <summary>For entries that take time to build: a search reads no further than it must.</summary>
    public ScenarioCatalogue(IEnumerable<ScenarioEntry> entries, Func<string> build) => (_entries, _build) = (entries, build);

    public IReadOnlyList<ScenarioEntry> Entries => field ??= [.. _entries];

    /// <summary>Which build of the roles these are, for recordings.</summary>
    public string Build { get => field ??= _build(); init; }

    /// <summary>What a node with a <see cref="NodeConfig.ClientPort"/> serves there; null for nothing.</summary>
    public ClientApi? ClientApi { get; init; }

    /// <summary>Finds scenarios that are not listed, such as wrong variants; null for an unknown one.</summary>
    public Func<string, ScenarioEntry?>? Others { get; init; }

    /// <exception cref="NodeRefusal">There is no such scenario.</exception>
    public ScenarioEntry Find(string name) => FindOrNull(name)
        ?? throw new NodeRefusal(
            $"There is no scenario '{name}'. There are: {string.Join(", ", Entries.Select(entry => entry.Name))}.");

    public ScenarioEntry? FindOrNull(string name) =>
        _found.TryGetValue(name, out var known) ? known
        : _entries.FirstOrDefault(entry => entry.Name == name) is { } listed ? _found[name] = listed
        : Others?.Invoke(name);
}
