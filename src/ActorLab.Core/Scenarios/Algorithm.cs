namespace ActorLab.Core;

/// <summary>
/// All there is of an algorithm, as one value: hosts, console, pictures and judges read what they need of it here, and know
/// no algorithm by name.
/// </summary>
/// <param name="Name">Lower case, with hyphens; unique.</param>
/// <param name="Summary">One sentence.</param>
public sealed record Algorithm(string Name, string Summary)
{
    /// <summary>Where it comes from: authors, title, year. By default, the paper of its first family.</summary>
    public string Paper
    {
        get => field ?? (Families.IsEmpty ? "" : Families[0].Paper);
        init;
    }

    /// <summary>Other names that commands accept for it, such as <c>2pc</c>.</summary>
    public Seq<string> Aliases { get; init; }

    /// <summary>What checker and simulator run, and how histories are judged: see <see cref="ScenarioFamily.Guarantee"/>.</summary>
    public Seq<ScenarioFamily> Families { get; init; }

    /// <summary>Models over shared variables that <c>lab check</c> explores. Locks also get a row in <c>lab check locks</c>.</summary>
    public Seq<IModelFamily> Models { get; init; }

    /// <summary>Wrong variants, each of which a property must catch.</summary>
    public Seq<Mutant> Mutants { get; init; }

    /// <summary>What nodes run.</summary>
    public Seq<ClusterForm> OnCluster { get; init; }

    /// <summary>What <c>lab experiment</c> measures of it.</summary>
    public Seq<Experiment> Experiments { get; init; }

    /// <summary>The forms of <see cref="OnCluster"/>, each with its <see cref="TestForm.Family"/>.</summary>
    internal IEnumerable<ClusterForm> Forms => OnCluster.Select(form => form with
    {
        Test = form.Test with { Family = form.Test.Family ?? Families.FirstOrDefault(one => one.Name == form.Name) ?? Families.FirstOrDefault() },
    });
}
