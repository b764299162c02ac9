using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <summary>A world, as FLP calls it, with the step that led to it. Its number is -1 beyond the bounds.</summary>
public sealed record Configuration(Offer Offer, int Number);

/// <summary>All worlds of a consensus scenario with their valencies, kept so that a run can be followed through them.</summary>
public sealed class ValencyMap : IDisposable
{
    public const long MaxWorlds = 120_000;

    private readonly Explorer _explorer;
    private readonly StateGraph _graph;
    private readonly Walker _walker;

    private ValencyMap(Scenario scenario, RoleSpace space, Explorer explorer)
    {
        _explorer = explorer;
        _graph = new StateGraph(space, explorer.AllShards, CancellationToken.None);
        _walker = new Walker(space);
        Scenario = scenario;
        Decisions = new ReachableDecisions(_graph, new StepsInto(_graph), space, scenario.Decision!);
    }

    public Scenario Scenario { get; }

    public ReachableDecisions Decisions { get; }

    /// <returns>Null if the scenario has more than <paramref name="maxWorlds"/>, or a step fails.</returns>
    public static ValencyMap? Of(Scenario scenario, Action<CheckProgress>? progress = null, long maxWorlds = MaxWorlds)
    {
        var space = SpaceOf(scenario);
        var options = new CheckOptions { Threads = 1, MaxStates = maxWorlds, Properties = [], Progress = progress };
        var explorer = new Explorer(space, options, keepsWorlds: true, watchesEnds: false);
        explorer.Run();
        if (explorer is { StoppedBecause: null, Failed: null })
        {
            return new ValencyMap(scenario, space, explorer);
        }

        explorer.Dispose();
        return null;
    }

    /// <summary>The names of a story's start and steps.</summary>
    public List<string> MovesOf(Story story) => new Walker(SpaceOf(Scenario)).Follow(story.Ordinals).ConvertAll(step => step.Move);

    /// <summary>Where each step out of a configuration leads; for null, the initial ones.</summary>
    public List<Configuration> After(Configuration? from)
    {
        var offers = _walker.OffersAt(from?.Offer.World);
        var numbers = _graph.NumbersAfter(_walker.Load(from?.Offer.World));
        return offers.ConvertAll(offer => new Configuration(offer, numbers[offer.Ordinal]));
    }

    public List<Configuration> Follow(IEnumerable<string> moves)
    {
        var way = new List<Configuration>();
        foreach (var move in moves)
        {
            way.Add(After(way.LastOrDefault()).First(next => next.Offer.Move == move));
        }

        return way;
    }

    public bool IsBivalent(Configuration configuration) => configuration.Number >= 0 && Decisions.IsBivalent(configuration.Number);

    public void Dispose() => _explorer.Dispose();

    private static RoleSpace SpaceOf(Scenario scenario) => new(scenario with { Properties = [], RoundsCommute = false });
}
