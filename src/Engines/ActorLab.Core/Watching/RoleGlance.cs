using System.Globalization;
using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>What a page shows of a role's state, whichever host runs the role.</summary>
public static class RoleGlance
{
    /// <summary>
    /// The algorithm's own rows; if it has none, one row with its inspector's facts, its illustration's, or the fields of the state.
    /// </summary>
    public static Seq<StateRow> Rows(ClusterForm form, Illustration illustration, string role, object state) =>
        form.Live.Rows?.Invoke(state)
            ?? [form.Inspectors.TryGetValue(role, out var inspect) ? Facts(role, inspect(state)) : Plain(illustration, role, state)];

    /// <summary>The term that the role believes it leads; null if it leads none.</summary>
    public static long? TermLed(ClusterForm form, string role, object state)
    {
        if (form.Leading is not { } leading || leading.Role != role || !form.Inspectors.TryGetValue(role, out var inspect))
        {
            return null;
        }

        var facts = inspect(state);
        return $"{ValueOf(leading.Fact)}" == leading.Is ? Convert.ToInt64(ValueOf(leading.Term), CultureInfo.InvariantCulture) : null;

        object? ValueOf(string name) => facts.FirstOrDefault(fact => fact.Name == name).Value;
    }

    private static StateRow Plain(Illustration illustration, string role, object state) => illustration.Facts is null
        ? Fields(role, state)
        : new(role, [.. illustration.FactsOf(state).Select(fact => new StateCell(fact))]);

    private static StateRow Fields(string role, object state) =>
        new(role, [.. Canonical.ChangesWithoutBefore(null, state).Select(field => new StateCell($"{field.Path}: {field.After}"))]);

    private static StateRow Facts(string role, Seq<Fact> facts) =>
        new(role, [.. facts.Where(fact => fact.Value is not null).Select(fact => new StateCell($"{fact.Name}: {fact.Value}"))]);
}
