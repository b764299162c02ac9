using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Akka.Configuration;

namespace ActorLab.Controller;

/// <summary>
/// What the nodes of a lab run: holds the plan and fans it out; a node that starts reads it from its configuration. The lab's
/// folder remembers which disks it holds, so that no scenario goes on with those of another shape.
/// </summary>
public sealed class ScenarioBoard
{
    private readonly NewestPlan<ScenarioPlans> _plan = new(ScenarioPlans.None, plans => plans.Version, (plans, version) => plans with { Version = version });
    private readonly Dictionary<string, int> _starts = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Seq<Address>> _places = new(StringComparer.Ordinal);
    private readonly DataFolder _folder;
    private readonly IReadOnlyList<string> _nodes;
    private readonly Config _hocon;
    private readonly FanOut<ScenarioPlans> _fan;

    /// <param name="catalogue">What the nodes can run.</param>
    /// <param name="folder">The lab's.</param>
    /// <param name="supervisor">Says which nodes there are, and which run.</param>
    /// <param name="hocon">Of the nodes.</param>
    /// <param name="apply">Gives a plan to a node, and says which version it has then.</param>
    public ScenarioBoard(
        ScenarioCatalogue catalogue, DataFolder folder, Supervisor supervisor, Config hocon,
        Func<string, ScenarioPlans, CancellationToken, Task<long>> apply)
    {
        (Catalogue, _folder, _hocon) = (catalogue, folder, hocon);
        _nodes = [.. supervisor.Names];
        _fan = new FanOut<ScenarioPlans>(supervisor, _plan, apply);
    }

    /// <summary>What was asked for.</summary>
    public ScenarioPlans Current => _plan.Current;

    /// <summary>The connection string of a lab that keeps its disks in PostgreSQL.</summary>
    internal string? Postgres { get; init; }

    /// <summary>What the nodes can run.</summary>
    internal ScenarioCatalogue Catalogue { get; }

    /// <summary>Null for a scenario without leaders, and for a variant of one.</summary>
    internal Leading? LeadingOf(string name) => Catalogue.FindOrNull(name)?.Leading;

    /// <summary>The roles of a scenario that keep a disk on a node.</summary>
    /// <exception cref="BadInput">This program cannot build the scenario.</exception>
    internal IEnumerable<string> RolesWithDisks(ScenarioPlan plan, string node) => RequireBuilds(plan.Name, plan.Parameters).Placements
        .Where(at => at.Address.Node.Name == node && at.Role.DiskType != typeof(NoDisk)).Select(at => at.Address.Role);

    public bool Runs(string name) => Current.Scenarios.Any(plan => plan.Name == name);

    /// <exception cref="CommandFailed">It does not run; the sentence says how to start it.</exception>
    /// <exception cref="BadInput">There is no such scenario.</exception>
    public void RequireRunning(string name)
    {
        if (!Runs(name))
        {
            RequireKnown(name);
            throw new CommandFailed($"{name} is not running: scenario start {name} starts it.");
        }
    }

    /// <inheritdoc cref="RequireRunning"/>
    public ScenarioPlan PlanOf(string name)
    {
        RequireRunning(name);
        return Current.Scenarios.FirstOrDefault(plan => plan.Name == name) ?? throw new CommandFailed($"{name} has just stopped.");
    }

    /// <summary>Plans a scenario; nodes that run get it with the next <see cref="Fan"/>.</summary>
    /// <param name="name">One of the catalogue, or a variant that <c>lab check</c> knows.</param>
    /// <param name="parameters">Those that are missing have their defaults.</param>
    /// <param name="fresh">Begin with empty disks.</param>
    /// <exception cref="BadInput">There is no such scenario, its parameters do not fit, or its disks are of another shape.</exception>
    /// <exception cref="CommandFailed">It runs already.</exception>
    public ScenarioPlan Start(string name, IReadOnlyDictionary<string, int> parameters, bool fresh)
    {
        var scenario = RequireBuilds(name, parameters);
        ShardedLab.Require(Catalogue, name, fresh, _hocon, _folder, Postgres);
        lock (_plan.Gate)
        {
            if (Runs(name))
            {
                throw new CommandFailed($"{name} is already running: scenario stop {name} stops it.");
            }

            var before = _folder.Run.Disks.FirstOrDefault(disk => disk.Name == name);
            if (before is not null && !fresh && !before.HasParameters(parameters))
            {
                throw new BadInput(
                    $"The disks of {name} were created with {Text(before.Parameters)}, not {Text(parameters)}: use the same parameters, "
                    + "or add --fresh to begin with empty ones.");
            }

            var run = before is null ? 1 : fresh ? before.Run + 1 : before.Run;
            var plan = new ScenarioPlan(name, parameters, run, _starts[name] = _starts.GetValueOrDefault(name) + 1);
            _places[name] = [.. scenario.Placements.Select(placement => placement.Address)];
            _folder.Update(file => file with { Disks = [.. file.Disks.Where(disk => disk.Name != name), plan] });
            _plan.Current = Current with { Version = Current.Version + 1, Scenarios = [.. Current.Scenarios, plan] };
            return plan;
        }
    }

    /// <summary>Lists what nodes without roles run anyway, so that it can be loaded and its time can be held. It cannot be built.</summary>
    public ScenarioPlan Announce(string name)
    {
        lock (_plan.Gate)
        {
            var plan = new ScenarioPlan(name, new Dictionary<string, int>());
            _plan.Current = Current with { Version = Current.Version + 1, Scenarios = [.. Current.Scenarios, plan] };
            return plan;
        }
    }

    /// <summary>Plans that a scenario ends; its disks stay.</summary>
    /// <exception cref="CommandFailed">It does not run.</exception>
    public void Stop(string name)
    {
        lock (_plan.Gate)
        {
            if (!Runs(name))
            {
                RequireKnown(name);
                throw new CommandFailed($"{name} is not running.");
            }

            _plan.Current = Current with { Version = Current.Version + 1, Scenarios = [.. Current.Scenarios.Where(plan => plan.Name != name)] };
        }
    }

    /// <summary>Plans who moves a scenario's time. Where held time has got to is no news for nodes that run, only for those that start.</summary>
    internal void SetTime(ScenarioPlan plan, TimePlan time)
    {
        lock (_plan.Gate)
        {
            _plan.Current = Current with
            {
                Version = Current.Version + (Current.TimeOf(plan).IsHeld != time.IsHeld && Current.Scenarios.Contains(plan) ? 1 : 0),
                Times = Current.Scenarios.ToDictionary(one => one.Label, one => one.Label == plan.Label ? time : Current.TimeOf(one)),
            };
        }
    }

    /// <summary>What a scenario is built from.</summary>
    public ScenarioRequest RequestOf(IReadOnlyDictionary<string, int> parameters) => new(_nodes, parameters, new HoconSettings(_hocon));

    /// <summary>The nodes on which a running scenario has a role, whether they run or not.</summary>
    public IReadOnlyList<string> HostsOf(string name, string role)
    {
        lock (_plan.Gate)
        {
            return [.. _places.GetValueOrDefault(name).Where(place => place.Role == role).Select(place => place.Node.Name)];
        }
    }

    /// <summary>Gives the plan to every node that runs.</summary>
    /// <returns>Those that did not confirm it, with what they said.</returns>
    public async Task<IReadOnlyList<(string Node, string Sentence)>> Fan(CancellationToken stopped)
    {
        await _fan.Fan(stopped).ConfigureAwait(false);
        return [.. _fan.Lagging.Select(node => (node.Name, _fan.WordOf(node.Name)))];
    }

    /// <summary>Runs until it is stopped: gives the plan to nodes that do not have it.</summary>
    public Task Reconcile(CancellationToken stopped) => _fan.Reconcile(stopped);

    /// <summary>Parameters as a user writes them.</summary>
    public static string Text(IReadOnlyDictionary<string, int> parameters) => parameters.Count == 0
        ? "default parameters"
        : string.Join(",", parameters.OrderBy(pair => pair.Key, StringComparer.Ordinal).Select(pair => $"{pair.Key}={pair.Value}"));

    /// <exception cref="BadInput">There is no such scenario.</exception>
    public ScenarioEntry RequireKnown(string name)
    {
        try
        {
            return Catalogue.Find(name);
        }
        catch (NodeRefusal e)
        {
            throw new BadInput(e.Message);
        }
    }

    /// <summary>A scenario as it was planned.</summary>
    public Scenario Build(ScenarioPlan plan) => RequireBuilds(plan.Name, plan.Parameters);

    /// <summary>A scenario as it runs, or as it would run here.</summary>
    /// <exception cref="BadInput">There is no such scenario, or it does not run on these nodes.</exception>
    public Scenario Build(string name) =>
        RequireBuilds(name, Current.Scenarios.FirstOrDefault(plan => plan.Name == name)?.Parameters ?? new Dictionary<string, int>());

    /// <summary>The same; null for what does not run here.</summary>
    public Scenario? BuildOrNull(string name)
    {
        try
        {
            return Build(name);
        }
        catch (BadInput)
        {
            return null;
        }
    }

    /// <exception cref="BadInput">There is no such scenario, or its parameters do not fit.</exception>
    private Scenario RequireBuilds(string name, IReadOnlyDictionary<string, int> parameters)
    {
        try
        {
            var scenario = Catalogue.Find(name).For(RequestOf(parameters));
            return scenario.WhyNotEncodable() is { } sentence ? throw new BadInput(sentence) : scenario;
        }
        catch (Exception e) when (e is FormatException or NodeRefusal)
        {
            throw new BadInput(e.Message);
        }
    }
}
