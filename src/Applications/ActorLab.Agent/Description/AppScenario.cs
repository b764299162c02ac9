namespace ActorLab.Agent;

/// <summary>The steps of <see cref="ClusterApp.Scenario"/>. Nodes are named <c>n1</c>, <c>n2</c> and so on.</summary>
public sealed class AppScenario
{
    private const int MaxSteps = 200;

    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    private readonly Func<Func<AppNode, Task<object?>>, int> _addCode;

    internal AppScenario(Func<Func<AppNode, Task<object?>>, int> addCode) => _addCode = addCode;

    internal List<ScenarioStep> Steps { get; } = [];

    /// <summary>Runs code on a node. The run is broken unless it returns within <see cref="AppNode.Limit"/>.</summary>
    public AppScenario Ask(string node, Func<AppNode, Task> ask) => Add(new(StepVerb.Ask, [node])
    {
        Code = _addCode(async here =>
        {
            await ask(here);
            return true;
        }),
    });

    /// <summary>The run is broken unless a condition is true on a node.</summary>
    /// <param name="node">Where it is tried.</param>
    /// <param name="claim">What it says, for the report.</param>
    /// <param name="condition">One that throws is not true.</param>
    /// <param name="within">It is tried again for this long.</param>
    public AppScenario Expect(string node, string claim, Func<AppNode, Task<bool>> condition, TimeSpan within = default) =>
        Add(new(StepVerb.Expect, [node], within) { Claim = claim, Code = _addCode(async here => await condition(here)) });

    /// <summary>Cuts these nodes off from all others, in the place of any earlier cut.</summary>
    public AppScenario Cut(params string[] nodes) =>
        nodes.Length > 0 ? Add(new(StepVerb.Cut, nodes)) : throw new ArgumentException("A partition needs a node, such as n1.");

    /// <summary>Ends the cut.</summary>
    public AppScenario Heal() => Add(new(StepVerb.Heal, []));

    /// <summary>Kills a node. It stays down until <see cref="Start"/>, or the end of the scenario.</summary>
    public AppScenario Kill(string node) => Add(new(StepVerb.Kill, [node]));

    /// <summary>Starts a node that is down, and does not wait for it.</summary>
    public AppScenario Start(string node) => Add(new(StepVerb.Start, [node]));

    /// <summary>Lets up to ten minutes pass.</summary>
    public AppScenario Wait(TimeSpan time) => Add(new(StepVerb.Wait, [], time));

    private AppScenario Add(ScenarioStep step)
    {
        if (Steps.Count == MaxSteps || step.Time < TimeSpan.Zero || step.Time > MaxWait)
        {
            throw new ArgumentException($"A scenario has up to {MaxSteps} steps, and each waits from 0 to {MaxWait.TotalMinutes} minutes.");
        }

        Steps.Add(step);
        return this;
    }
}

public enum StepVerb
{
    Ask,
    Expect,
    Cut,
    Heal,
    Kill,
    Start,
    Wait,
}

public sealed record ScenarioStep(StepVerb Kind, string[] Nodes, TimeSpan Time = default)
{
    public string Claim { get; init; } = "";

    /// <summary>See <see cref="AppDemands.Step"/>.</summary>
    public int Code { get; init; }
}
