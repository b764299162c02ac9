using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Models;

/// <summary>The model of a lock, and the conditions that it is known to violate.</summary>
/// <param name="Family">Its model, which has the properties of <see cref="DijkstraConditions"/>.</param>
/// <param name="Breaks">
/// Returns the names of the conditions that it violates, according to the literature or an argument in its comment.
/// </param>
public sealed record LockModel(ModelFamily Family, Func<ScenarioArguments, Set<string>> Breaks) : IModelFamily
{
    string IModelFamily.Name => Family.Name;

    Delegate IModelFamily.Build => Family.Build;

    /// <summary>All built-in locks, simplest first.</summary>
    public static Seq<LockModel> All { get; } =
    [
        NaiveLock.Lock,
        TurnLock.Lock,
        FlagsLock.Lock,
        TestAndSet.Lock,
        SemaphorePV.Lock,
        TicketLock.Lock,
        PetersonLock.Lock,
        DijkstraLock.Lock,
        BakeryLock.Lock,
    ];

    /// <summary>The parameter that most of them have.</summary>
    internal static ScenarioParameter Processes(int most) => new("processes", "how many processes", 2, 2, most);

    /// <summary>The parameter of those with a label that is worth strong fairness.</summary>
    internal static ScenarioParameter Strong(string label) =>
        ScenarioParameter.Switch("strong", $"strong fairness of {label}; off: weak");
}
