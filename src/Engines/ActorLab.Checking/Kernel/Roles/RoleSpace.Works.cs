using ActorLab.Core;

namespace ActorLab.Checking.Kernel;

/// <content>Works of roles, each of which may come to its end at any moment.</content>
public sealed partial class RoleSpace
{
    private static void RefuseWorks(Scenario scenario)
    {
        if (scenario.Placements.Any(placement => placement.Role.DoesWork) && (scenario.RoundsCommute || scenario.Normalisation is not null))
        {
            throw new ArgumentException(
                $"{scenario.Name} has roles with background work, which no normalisation shifts and no round waits for: leave out "
                + "Normalisation and RoundsCommute.");
        }
    }

    private bool Finishes(ReadOnlySpan<int> world, Successors into, bool learn)
    {
        for (var place = 0; place < _layout.Places && _layout.HasWorks; place++)
        {
            var set = world[_layout.Works + place];
            if (set == WorkSets.None)
            {
                continue;
            }

            if (_works.EndsAt(place, set, learn) is not { } ends)
            {
                return false;
            }

            foreach (var end in ends)
            {
                if (!Turn(
                    world, into, LabelNumber(StepKind.Finish, end), -1, _turns.Finish(end, place, _works[end].Done, world[place], learn), learn))
                {
                    return false;
                }
            }
        }

        return true;
    }

    /// <summary>A turn ended, started or cancelled works; false if what is left is to be learned.</summary>
    private bool ChangeWorks(Successors into, Outcome outcome, bool learn)
    {
        var slot = _layout.Works + outcome.Place;
        var after = _works.After(into.Read(slot), outcome, learn);
        if (after >= 0)
        {
            into.Write(slot, after);
        }

        return after >= 0;
    }
}
