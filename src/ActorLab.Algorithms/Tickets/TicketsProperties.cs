using ActorLab.Core;
using ActorLab.Core.Entities;

namespace ActorLab.Algorithms.Tickets;

/// <summary>However a dispenser moves, its users see a single one.</summary>
public static class TicketsProperties
{
    public const string NoTicketTwice = "No Ticket Twice";

    public const string NoStaleAnswer = "No Stale Answer";

    public const string EveryRequestIsAnswered = "Every Request Is Answered";

    public static Observer<Answers> Observer { get; } = new("answers", new Answers(default, default, false, false), Observe);

    public static Seq<Property> All { get; } =
    [
        Never(NoTicketTwice, "No two users get the same number from one dispenser.", answers => answers.HasDuplicate, LaterTickets),
        Never(NoStaleAnswer, "No answer is lower than a ticket that was handed out before the question.", answers => answers.HasStale,
            Coverage.When("question after a ticket", world => world.Observed(Observer).Open.Values.Any(open => open.Floor > 0))),
    ];

    public static Seq<Property> Witnesses { get; } =
    [
        new Property.Sometimes(
            "A Dispenser Moves", "A dispenser with tickets on its disk has changed its owner.",
            world => world.Entities<DispenserDisk>(Dispenser.Kind).Values.Any(row => row is { Owner.Epoch: > 1, Disk.Last: > 0 })),
        new Property.Sometimes(
            "Two Copies Run", "Two nodes each believe that they own the same dispenser.",
            world => world.Running<RegionState<DispenserState, DispenserDisk, TicketMessage>>().SelectMany(region => region.State.Slots.Values)
                .Where(slot => slot.Resident is not null).CountBy(slot => slot.Key).Any(copies => copies.Value > 1)),
    ];

    /// <summary>For the simulator, where timers keep their times. If they may fire at any moment, two regions can take over from each other for ever.</summary>
    public static Property Progress { get; } = new Property.Temporal(
        EveryRequestIsAnswered, "Once the faults have ended, no user waits forever.",
        Formula.AlwaysEventually(new Formula.Now("nobody waits", world => world.Running<TicketClientState>().All(client => client.State.Open.IsEmpty))))
    {
        Covers = Coverage.Waiting,
        Assumes = Premise.CrashFaults,
    };

    /// <summary>The first ticket of a dispenser cannot be a duplicate.</summary>
    internal static Coverage LaterTickets =>
        new("later ticket", world => world.Observed(Observer).Taken.Values.Sum(tickets => Math.Max(0, tickets.Count - 1)));

    private static Property.Always Never(string name, string claim, Func<Answers, bool> isBroken, Coverage coverage) =>
        new(name, claim, world => !isBroken(world.Observed(Observer)))
        {
            Covers = coverage,
            Assumes = Premise.CrashFaults,
        };

    private static Answers Observe(Answers answers, Happening turn) => turn.Effects.OfType<Effect.Report>().Aggregate(
        answers, (seen, report) => report.Event switch
        {
            HistoryEvent.Invoked(var operation, TicketCommand command) => seen.Asked((turn.Where, operation), command),
            HistoryEvent.Completed end when seen.Open.ContainsKey((turn.Where, end.Operation)) => seen.Ended((turn.Where, end.Operation), end.Reply as long?),
            _ => seen,
        });

    /// <summary>What users have been told.</summary>
    /// <param name="Taken">The tickets of each key.</param>
    /// <param name="Open">Each open question, with the highest ticket at the time it was asked.</param>
    /// <param name="HasDuplicate">A ticket was handed out twice.</param>
    /// <param name="HasStale">An answer was too low.</param>
    public sealed record Answers(
        Map<string, Set<long>> Taken, Map<(Address, long), (TicketCommand Command, long Floor)> Open, bool HasDuplicate, bool HasStale)
    {
        internal Answers Asked((Address, long) question, TicketCommand command) =>
            this with { Open = Open.Set(question, (command, Taken.Find(command.Key) is [.., var highest] ? highest : 0)) };

        internal Answers Ended((Address, long) question, long? answer)
        {
            var ((key, takes), floor) = Open[question];
            var after = this with { Open = Open.Remove(question), HasStale = HasStale || answer < floor };
            return takes && answer is { } number
                ? after with { Taken = Taken.Set(key, Taken.Find(key).Add(number)), HasDuplicate = HasDuplicate || Taken.Find(key).Contains(number) }
                : after;
        }
    }
}
