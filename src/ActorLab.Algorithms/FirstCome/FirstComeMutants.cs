using ActorLab.Core;

namespace ActorLab.Algorithms.FirstCome;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class FirstComeMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of((all, inputs) => new DoesNotWait(all, inputs), "A voter decides on what the arbiter says.", "Agreement"),
        Of((all, inputs) => new DoubtsTheVote(all, inputs), "The arbiter decides on the first vote.", "Validity"),
        Of((all, inputs) => new TellsOne(all, inputs), "The arbiter tells everyone what it decided.", "Termination"),
    ];

    private static Mutant Of<T>(Func<Seq<Address>, Seq<int>, T> process, string givesUp, string breaks)
        where T : FirstComeProcess =>
        Mutant.Of<T>(FirstComeScenario.Family, givesUp, [breaks], given => FirstComeScenario.Of(FirstComeScenario.OptionsOf(given), process));

    /// <summary>It decides on what it voted.</summary>
    private sealed class DoesNotWait(Seq<Address> processes, Seq<int> inputs) : FirstComeProcess(processes, inputs)
    {
        public override FirstComeState Expire(FirstComeState state, Timer timer, Turn<FirstComeMessage> turn) =>
            base.Expire(state, timer, turn) with { Disk = state.Disk with { Decided = state.Disk.Input } };
    }

    private sealed class DoubtsTheVote(Seq<Address> processes, Seq<int> inputs) : FirstComeProcess(processes, inputs)
    {
        protected override int Outcome(int vote) => 1 - vote;
    }

    private sealed class TellsOne(Seq<Address> processes, Seq<int> inputs) : FirstComeProcess(processes, inputs)
    {
        protected override IEnumerable<Address> Audience => base.Audience.Take(1);
    }
}
