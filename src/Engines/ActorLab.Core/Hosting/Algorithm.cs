namespace ActorLab.Core;

/// <summary>
/// The complete definition of an algorithm, as one value. Hosts, the console, diagrams and judges get everything they need from it, so none
/// of them has to know an algorithm by name.
/// </summary>
/// <param name="Name">A unique name, in lower case with hyphens.</param>
/// <param name="Summary">A one-sentence description.</param>
public sealed record Algorithm(string Name, string Summary)
{
    /// <summary>The algorithm's source: authors, title and year. Defaults to the paper of its first family.</summary>
    public string Paper
    {
        get => field ?? (Families.IsEmpty ? "" : Families[0].Paper);
        init;
    }

    /// <summary>Other names that commands accept for it, such as <c>2pc</c>.</summary>
    public Seq<string> Aliases { get; init; }

    /// <summary>
    /// The scenarios that the checker and the simulator run. Each family also says how its client histories are judged: see
    /// <see cref="ScenarioFamily.Guarantee"/>.
    /// </summary>
    public Seq<ScenarioFamily> Families { get; init; }

    /// <summary>Models over shared variables that <c>lab check</c> explores. Locks also get a row in <c>lab check locks</c>.</summary>
    public Seq<IModelFamily> Models { get; init; }

    /// <summary>Deliberately broken variants of the algorithm, each of which a property must catch.</summary>
    public Seq<Mutant> Mutants { get; init; }

    /// <summary>The forms in which the algorithm runs on a real cluster.</summary>
    public Seq<ClusterForm> OnCluster { get; init; }

    /// <summary>The measurements that <c>lab experiment</c> offers for this algorithm.</summary>
    public Seq<Experiment> Experiments { get; init; }

    /// <summary>The lessons that <c>lab learn</c> and the live page offer for this algorithm.</summary>
    public Seq<Lesson> Lessons { get; init; }

    /// <summary>The forms of <see cref="OnCluster"/>, each with its <see cref="TestForm.Family"/>.</summary>
    public IEnumerable<ClusterForm> Forms => OnCluster.Select(form => form with
    {
        Test = form.Test with { Family = form.Test.Family ?? Families.FirstOrDefault(one => one.Name == form.Name) ?? Families.FirstOrDefault() },
    });
}
