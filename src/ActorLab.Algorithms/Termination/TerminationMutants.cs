using ActorLab.Algorithms.ChandyLamport;
using ActorLab.Core;

namespace ActorLab.Algorithms.Termination;

/// <summary>Wrong variants, each of which a property must catch.</summary>
public static class TerminationMutants
{
    /// <summary>All of them, by the names of their classes.</summary>
    public static Seq<Mutant> All { get; } =
    [
        Of(
            worker => new LooksAtProcessesOnly(worker), "Section 5: a computation is over when all processes are passive and all channels empty.",
            TerminationProperties.NoFalseDetection),
        Of(
            worker => new LooksOnce(worker), "Section 5: to detect a stable property, take snapshots until one shows it.",
            TerminationProperties.EndIsDetected),
        Of(
            worker => new AnswersWhoAskedLater(worker), "Section 5: a snapshot says nothing about work that is added after it.",
            TerminationProperties.NoFalseDetection, more: 1) with
        {
            Simulate = new("tasks=0 more=1", FaultMixes.Slow, time: 10, quiet: 6, users: 2),
        },
    ];

    private static Mutant Of<T>(Func<AccountOptions, T> process, string givesUp, string breaks, int more = 0)
        where T : Worker => Mutant.Of<T>(
            TerminationScenario.Family.WithDefault("more", more), givesUp, [breaks], given => TerminationScenario.With(given, process));

    private sealed class LooksAtProcessesOnly(AccountOptions options) : Worker(options)
    {
        protected override bool IsOver(GlobalSnapshot snapshot) => snapshot.InAccounts == 0;
    }

    private sealed class LooksOnce(AccountOptions options) : Worker(options)
    {
        protected override void LookAgain(Turn<BankMessage> turn)
        {
        }
    }

    private sealed class AnswersWhoAskedLater(AccountOptions options) : Worker(options)
    {
        protected override int FirstFor(WorkerState state) => 0;
    }
}
