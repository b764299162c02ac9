namespace ActorLab.Playground;

/// <summary>A scenario with the words and pictures that its algorithm has for it.</summary>
public sealed class Subject
{
    private readonly TurnWords? _words;

    /// <param name="algorithms">The algorithm that it belongs to; none for a textbook model.</param>
    /// <param name="name">As it was asked for.</param>
    /// <param name="scenario">Null for a model over shared variables.</param>
    /// <param name="builtBy">The form that has built the scenario, if one has.</param>
    public Subject(AlgorithmSet algorithms, string name, Scenario? scenario, ClusterForm? builtBy = null)
    {
        var original = algorithms.FamilyName(name).Split(':')[0];
        Family = CheckFamily.Find(algorithms, name);
        Scenario = scenario;
        Nodes = scenario?.Nodes ?? [];
        Palette = builtBy?.Name ?? original;
        Forms = [.. algorithms.All.SelectMany(algorithm => algorithm.Forms).OrderBy(form => form.Test.Family?.Name != original)];
        Form = builtBy ?? Forms.FirstOrDefault() ?? new ClusterForm(original, Family.Summary, _ => scenario!);
        _words = scenario is null ? null : new TurnWords(scenario, Form.Live);
    }

    public CheckFamily Family { get; }

    public Scenario? Scenario { get; }

    /// <summary>The first word of the commands for its operations.</summary>
    public string Palette { get; }

    /// <summary>The algorithm's forms on a cluster, the most fitting first.</summary>
    public Seq<ClusterForm> Forms { get; }

    public ClusterForm Form { get; }

    public Set<NodeId> Nodes { get; }

    /// <summary>Null for a turn with nothing to show.</summary>
    public ToldTurn? Tell(Happening turn) => _words!.Of(turn);

    /// <summary>Why a world violates a property, with the values at fault if the algorithm can name them.</summary>
    public string? Explain(Property.Always property, IWorld world) =>
        StoryWords.OwnWords(Forms, property, world) is { } clause ? $"{clause.TrimEnd('.')}." : null;
}
