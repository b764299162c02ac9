using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;

namespace ActorLab.Algorithms.LaiYang;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class LaiYangMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(account => new SendsWhite(account), "Every message has the colour of its sender, so that a red one makes a white process record first."),
        Of(account => new DoesNotCount(account), "The state of a channel is complete when all white messages have come, not when the marker has."),
    ];

    private static Mutant Of<T>(Func<AccountOptions, T> process, string givesUp)
        where T : LaiYangProcess =>
        Mutant.Of<T>(
            LaiYangScenario.Family, givesUp, [SnapshotProperties.RecordedTotal],
            given => LaiYangScenario.Of(SnapshotScenario.OptionsOf(given, hasNetwork: false), process)) with
        {
            Check = new("nodes=2 snapshots=1 collect=0"),
            Simulate = new("money=100 rate=200 snapshots=20", FaultMixes.Overtaking),
        };

    /// <summary>
    /// Its messages stay white, and it counts them all: one that overtakes its marker is in the receiver's state, and the
    /// sender's has it still.
    /// </summary>
    private sealed class SendsWhite(AccountOptions options) : LaiYangProcess(options)
    {
        protected override Map<NodeId, int> ColourOf(Ledger ledger) => default;

        protected override bool IsSettled(long sent, long arrived) => arrived >= sent;
    }

    private sealed class DoesNotCount(AccountOptions options) : LaiYangProcess(options)
    {
        protected override bool IsSettled(long sent, long arrived) => true;
    }
}
