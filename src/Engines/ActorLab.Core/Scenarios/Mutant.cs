using System.Reflection;

namespace ActorLab.Core;

/// <summary>
/// A deliberately broken variant of an algorithm, used to show that the checks can find a real bug. The correct algorithm passes in every
/// setting that catches the mutant.
/// </summary>
/// <param name="Name">Lower case, such as <c>forgets-its-vote</c>.</param>
/// <param name="GivesUp">The guarantee that it gives up, as a sentence that cites the paper's section.</param>
/// <param name="Where">The place in the code where the correct algorithm upholds that guarantee.</param>
/// <param name="Breaks">The names of the properties that catch it, starting with the one that is expected to.</param>
/// <param name="Family">The scenarios that run the mutant, with the same parameters as the correct algorithm's.</param>
public sealed record Mutant(string Name, string GivesUp, string Where, Seq<string> Breaks, ScenarioFamily Family)
{
    /// <summary>The setting in which the model checker catches the mutant; null if that takes too many worlds to explore.</summary>
    public CheckerSetting? Check { get; init; } = new("");

    /// <summary>The setting in which the simulator catches the mutant.</summary>
    public SimulatorSetting Simulate { get; init; } = new("");

    /// <summary>The type of the broken role; null if the mutant has no type of its own.</summary>
    public Type? Role { get; init; }

    /// <summary>The name of the property that checks client histories for linearizability, for use in <see cref="Breaks"/>.</summary>
    public const string Linearizability = "Linearizability";

    /// <summary>The name of the property that <see cref="HistoryGuarantee.Isolated"/> adds.</summary>
    public const string Isolation = "Isolation";

    /// <summary>
    /// Creates a mutant from a role class. The name comes from the class (<c>ForgetsItsVote</c> becomes <c>forgets-its-vote</c>), and
    /// <see cref="Where"/> from the members that the class overrides.
    /// </summary>
    /// <typeparam name="TRole">The broken role.</typeparam>
    /// <param name="right">The scenario family of the correct algorithm.</param>
    /// <param name="givesUp">The guarantee that it gives up, as a sentence that cites the paper's section.</param>
    /// <param name="breaks">The names of the properties that catch it, starting with the one that is expected to.</param>
    /// <param name="build">Builds a scenario that uses the broken role.</param>
    public static Mutant Of<TRole>(ScenarioFamily right, string givesUp, Seq<string> breaks, Func<ScenarioArguments, Scenario> build)
    {
        var name = string.Concat(typeof(TRole).Name.Select((letter, i) =>
            char.IsUpper(letter) ? $"{(i == 0 ? "" : "-")}{char.ToLowerInvariant(letter)}" : $"{letter}"));
        return new(name, givesUp, PlaceOf(typeof(TRole)), breaks, right with
        {
            Name = $"{right.Name}:{name}",
            Summary = $"{right.Name}, wrong on purpose: {name.Replace('-', ' ')}.",
            Build = build,
        })
        {
            Role = typeof(TRole),
        };
    }

    /// <summary>The members that a role overrides, as the right one has them. One that overrides none was made with other arguments.</summary>
    private static string PlaceOf(Type role)
    {
        for (var type = role; type.BaseType is { } right && right != typeof(object); type = right)
        {
            var members = type.GetMethods(Own).Where(method => method.GetBaseDefinition() != method).OrderBy(method => method.MetadataToken)
                .Select(method => $"{RoleCode.NameOf(Overridden(method, right))}.{method.Name[(method.IsSpecialName ? 4 : 0)..]}").Distinct().ToList();
            if (members.Count > 0)
            {
                return string.Join(" and ", members);
            }
        }

        return RoleCode.NameOf(role.BaseType is { } made && made != typeof(object) ? made : role);
    }

    private const BindingFlags Own = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static Type Overridden(MethodInfo method, Type right)
    {
        while (!right.GetMethods(Own).Any(known => known.GetBaseDefinition() == method.GetBaseDefinition()))
        {
            right = right.BaseType!;
        }

        return right;
    }
}
