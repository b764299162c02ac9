using ActorLab.Core;
using CsCheck;

namespace ActorLab.Tests.Runs;

public sealed class DeltaDebuggingTests
{
    [Fact]
    public void Exactly_the_needed_items_are_left_however_many_trials_run_at_once() =>
        Gen.Select(Gen.Int[0, 49].ArrayUnique[0, 6], Gen.Int[1, 4]).Sample(
            (needed, atOnce) => Assert.Equal(needed.Order(), Shrink(50, needed, atOnce).Left), seed: "0000000000001", iter: 200);

    [Fact]
    public void One_item_of_a_thousand_is_found_by_halves() => Assert.InRange(Shrink(1_000, [617], atOnce: 1).Attempts, 10, 35);

    private static (int[] Left, int Attempts) Shrink(int count, int[] needed, int atOnce)
    {
        var items = Enumerable.Range(0, count).ToArray();
        var attempts = 0;
        foreach (var attempt in DeltaDebugging.Attempts(() => items, atOnce))
        {
            attempts++;
            var needless = attempt.Parts.ToList().FindIndex(part => !part.Intersect(needed).Any());
            if (needless >= 0)
            {
                items = [.. items.Except(attempt.Parts[needless])];
                attempt.Removed = needless;
            }
        }

        return (items, attempts);
    }
}
