using System.Numerics;
using ActorLab.Core;

namespace ActorLab.Simulation;

/// <summary>
/// Takes some turns of a role a second time, for one that is not deterministic cannot be replayed. It stands between the role and its dice, to
/// know what they showed.
/// </summary>
public sealed class SecondLook(IChoices dice, long seed) : IChoices
{
    /// <summary>Of so many turns one is taken twice. Other seeds look at other turns.</summary>
    private const int OneIn = 61;

    private readonly List<int> _shown = [];

    public int Next(int options)
    {
        var shown = dice.Next(options);
        _shown.Add(shown);
        return shown;
    }

    /// <summary>A turn begins.</summary>
    public void Begin() => _shown.Clear();

    public bool IsDue(long turn) => BitOperations.IsPow2(turn) || (turn + seed) % OneIn == 0; // some runs are short

    /// <returns>A sentence if the role is not deterministic; null if it did the same.</returns>
    public string? At(RoleSlot role, object? before, Input input, Step step) =>
        Determinism.WhyNot(role.Address, role.Binding, before, input, _shown, step);
}
