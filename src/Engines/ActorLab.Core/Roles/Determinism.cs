namespace ActorLab.Core;

/// <summary>Finds roles that read more than their arguments and their turn, by taking a turn a second time.</summary>
public static class Determinism
{
    /// <summary>Takes a turn again with what it was given the first time.</summary>
    /// <param name="where">The role's address.</param>
    /// <param name="role">The role.</param>
    /// <param name="before">Its state before the turn; null at a boot.</param>
    /// <param name="input">What started the turn.</param>
    /// <param name="dice">What its choices were.</param>
    /// <param name="first">What came of it.</param>
    /// <returns>A sentence that names the code and what was different; null where all was the same.</returns>
    public static string? WhyNot(Address where, RoleBinding role, object? before, Input input, IReadOnlyList<int> dice, Step first)
    {
        string? difference;
        try
        {
            difference = Difference(first, role.Take(before, input, new TurnContext(
                where, new SameDice(dice), () => first.ClockRead ?? throw new InvalidOperationException("it did not read its clock the first time"))));
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            difference = $"threw {error.GetType().Name}: {error.Message}";
        }

        return difference is null ? null : Tell(where, role, before, input, difference);
    }

    /// <param name="where">The role's address.</param>
    /// <param name="role">The role.</param>
    /// <param name="before">Its state before the turn; null at a boot.</param>
    /// <param name="input">What started the turn.</param>
    /// <param name="difference">What it did the second time, such as <c>came to another state</c>.</param>
    public static string Tell(Address where, RoleBinding role, object? before, Input input, string difference)
    {
        var given = input switch
        {
            Input.Boot boot => $"booted from the disk {Short(boot.Disk)}",
            Input.Expire expire => $"given {expire.Timer.Name} in the state {Short(before)}",
            _ => $"given {Short(((Input.Deliver)input).Message)} in the state {Short(before)}",
        };
        return $"{where} is not deterministic: {RoleCode.HandlerOf(role, input)}, {given} a second time, {difference}. A role may read "
            + "its arguments and its turn, nothing else.";
    }

    /// <summary>An effect with all that is in it.</summary>
    public static string TextOf(Effect effect) => effect switch
    {
        Effect.Send send => $"{send.To} {Canonical.Text(send.Message)} {send.Early}",
        Effect.Report report => Canonical.Text(report.Event),
        _ => effect.ToString(),
    };

    private static string? Difference(Step first, Step second) =>
        !first.State.Equals(second.State) && Canonical.Differences(first.State, second.State) is { IsEmpty: false } changes
            ? $"reached a different state ({changes[0]})"
        : first.DiskChanged != second.DiskChanged || !AreSame(first.Effects, second.Effects) ? "had different effects"
        : null;

    private static bool AreSame(IReadOnlyList<Effect> first, IReadOnlyList<Effect> second)
    {
        var same = first.Count == second.Count;
        for (var i = 0; same && i < first.Count; i++)
        {
            same = first[i].Equals(second[i]) || TextOf(first[i]) == TextOf(second[i]);
        }

        return same;
    }

    private static string Short(object? value) => Canonical.Text(value) is { Length: > 300 } text ? $"{text[..300]}..." : Canonical.Text(value);

    private sealed class SameDice(IReadOnlyList<int> shown) : IChoices
    {
        private int _next;

        public int Next(int options) =>
            _next < shown.Count ? shown[_next++] : throw new InvalidOperationException("it made fewer random choices the first time");
    }
}
