using ActorLab.Algorithms.Consensus;
using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class BenOrMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of((all, t, coin, inputs) => new DecidesOnOne(all, t, coin, inputs), "Step 3(b): a process decides on more than t D-messages.", "Agreement"),
        Of((all, t, coin, inputs) => new ThrowsTheCoinAnyway(all, t, coin, inputs), "Step 3(a): a process that gets a D-message takes its value.", "Agreement"),
        Of(
            (all, t, coin, inputs) => new HalfIsEnough(all, t, coin, inputs),
            "Step 2: more than N/2 messages have the same value before a process proposes it.", "Agreement"),
        Of((all, t, coin, inputs) => new FallsOnItsEdge(all, t, coin, inputs), "Step 3(c): the coin shows 0 or 1.", "Validity"),
        Of(
            (all, t, coin, inputs) => new BeginsAnew(all, t, coin, inputs),
            "The model: a process that crashes stops; it does not come back with an empty memory.", "Agreement") with
        {
            Check = new("coin=0 crashes=1"),
            Simulate = new("crashes=1", FaultMixes.Restless with { Loss = 0, Duplication = 0 }),
        },
        OfByzantine((all, t, inputs) => new AdoptsOneClaim(all, t, inputs), "Protocol B, step 3(a): it takes t + 1 D-messages to set a value."),
        OfByzantine((all, t, inputs) => new DecidesAsIfNobodyLied(all, t, inputs), "Protocol B, step 3(b): it takes more than (N + t)/2 D-messages to decide."),
    ];

    private static Mutant OfByzantine<T>(Func<Seq<Address>, int, Seq<int>, T> process, string givesUp)
        where T : ByzantineProcess =>
        Mutant.Of<T>(ByzantineScenario.Family, givesUp, ["Agreement", "Validity"], given => ByzantineScenario.With(given, process)) with
        {
            Check = null,
            Simulate = new("ones=-1", FaultMixes.Overtaking),
        };

    private static Mutant Of<T>(Func<Seq<Address>, int, Seq<int>, Seq<int>, T> process, string givesUp, string breaks)
        where T : BenOrProcess =>
        Mutant.Of<T>(BenOrScenario.Family, givesUp, [breaks], given => BenOrScenario.Of(BenOrScenario.OptionsOf(given), process)) with
        {
            Check = new("drift=1"),
        };

    private sealed class DecidesOnOne(Seq<Address> processes, int t, Seq<int> coin, Seq<int> inputs) : BenOrProcess(processes, t, coin, inputs)
    {
        protected override bool IsDecisive(int dMessages) => dMessages > 0;
    }

    private sealed class ThrowsTheCoinAnyway(Seq<Address> processes, int t, Seq<int> coin, Seq<int> inputs) : BenOrProcess(processes, t, coin, inputs)
    {
        protected override bool SetsValue(int dMessages) => false;
    }

    private sealed class HalfIsEnough(Seq<Address> processes, int t, Seq<int> coin, Seq<int> inputs) : BenOrProcess(processes, t, coin, inputs)
    {
        protected override bool IsMajority(int reports) => reports >= N / 2;
    }

    private sealed class FallsOnItsEdge(Seq<Address> processes, int t, Seq<int> coin, Seq<int> inputs) : BenOrProcess(processes, t, coin, inputs)
    {
        protected override int Coin(Turn<BenOrMessage> turn) => 2;
    }

    private sealed class AdoptsOneClaim(Seq<Address> processes, int t, Seq<int> inputs) : ByzantineProcess(processes, t, inputs)
    {
        protected override IEnumerable<int> Counting(IEnumerable<int> dMessages) => dMessages.GroupBy(value => value).Take(1).SelectMany(same => same);

        protected override bool SetsValue(int dMessages) => dMessages > 0;
    }

    private sealed class DecidesAsIfNobodyLied(Seq<Address> processes, int t, Seq<int> inputs) : ByzantineProcess(processes, t, inputs)
    {
        protected override bool IsDecisive(int dMessages) => dMessages > T;
    }

    private sealed class BeginsAnew(Seq<Address> processes, int t, Seq<int> coin, Seq<int> inputs) : BenOrProcess(processes, t, coin, inputs)
    {
        public override BenOrState Boot(ConsensusDisk disk, Turn<BenOrMessage> turn) => base.Boot(EmptyDisk, turn);
    }
}
