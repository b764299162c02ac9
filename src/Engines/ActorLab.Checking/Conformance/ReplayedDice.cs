using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>The dice of a recorded turn: they give what they gave.</summary>
internal sealed class ReplayedDice(int[] recorded) : IChoices
{
    private int _next;

    public bool AllTaken => _next == recorded.Length;

    /// <summary>What they gave so far.</summary>
    public IReadOnlyList<int> Shown => [.. recorded.Take(_next).Where((_, place) => place % 2 == 0)];

    public int Next(int options)
    {
        if (_next + 1 >= recorded.Length || recorded[_next + 1] != options)
        {
            throw new TurnMismatch($"it makes a choice among {options} options that is not in the recording");
        }

        var chosen = recorded[_next];
        _next += 2;
        return chosen;
    }
}
