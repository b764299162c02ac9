using ActorLab.Algorithms.Tickets;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Core.Entities;
using static ActorLab.Algorithms.Tickets.TicketMessage;
using OneRegion = ActorLab.Testing.OneRole<
    ActorLab.Core.Entities.RegionState<ActorLab.Algorithms.Tickets.DispenserState, ActorLab.Algorithms.Tickets.DispenserDisk, ActorLab.Algorithms.Tickets.TicketMessage>,
    ActorLab.Core.Entities.RegionDisk,
    ActorLab.Core.Entities.RegionMessage<ActorLab.Algorithms.Tickets.DispenserDisk>>;
using Timer = ActorLab.Core.Timer;

namespace ActorLab.Tests.Entities;

public sealed class RegionTests
{
    private const string Journal = "n1/dispenser-journal";
    private const string Client = "n2/client";

    private static readonly NodeId N1 = new("n1");
    private static readonly EntityKind Customers = new("customer");
    private static readonly Letter<TicketMessage> Take = new(Address.Parse(Client), Dispenser.Kind.At("a"), new Request(1, 1, true), 0);

    [Fact]
    public void Answers_wait_for_the_journal_and_one_save_serves_many()
    {
        var region = RegionOf(new Dispenser()).Hear(Client, Take).Hear(Client, Take).Hear(Client, Take).Hear(Journal, OwnedBy("n2", 1));
        Assert.Empty(Tickets(region));
        Assert.Equal([1], Tickets(region.Hear(Journal, new Saved<DispenserDisk>("a", 1, 1))));
        Assert.Equal([1, 2, 3], Tickets(region.Hear(Journal, new Saved<DispenserDisk>("a", 1, 2))));
        Assert.Equal([1, 3], region.Sent<Save<DispenserDisk>>(Journal).Select(save => save.Disk!.Last));
    }

    [Fact]
    public void A_silent_owner_is_replaced()
    {
        var region = RegionOf(new Dispenser()).Hear(Client, Take).Hear(Journal, OwnedBy("n3", 4));
        Assert.Equal([Take with { Epoch = 4 }], region.Sent<Letter<TicketMessage>>("n3/dispenser-region"));
        Assert.Equal([new("a", After: 4, Life: 1)], region.Forget().Expire("owner/a").Sent<Claim<DispenserDisk>>(Journal));
    }

    [Fact]
    public void An_entity_that_leaves_takes_its_timers_with_it()
    {
        var region = RegionOf(new Customer()).Hear(Journal, OwnedBy("n2", 1));
        var timer = Assert.Single(region.Effects.OfType<Effect.StartTimer>()).Timer;
        Assert.Contains(new Effect.CancelTimer(timer.Name), region.Forget().Hear(Journal, OwnedBy("n3", 2)).Effects);
    }

    [Fact]
    public void Letters_do_not_pile_up_while_the_journal_is_silent()
    {
        var region = Enumerable.Range(0, 2_000).Aggregate(RegionOf(new Dispenser()), (one, _) => one.Hear(Client, Take));
        Assert.Equal(1024, region.State.Slots["a"].Waiting.Count);
        Assert.Single(region.Sent<Claim<DispenserDisk>>(Journal));
    }

    [Fact]
    public void An_entity_wakes_up_creates_one_of_another_kind_and_gets_its_answer()
    {
        var scenario = TicketsScenario.OnNodes([N1]).WithEntities(Customers, new Customer(), N1) with
        {
            Workload = [new(new Address(N1, Customers.RegionRole), new Invoke(1, new MoveHere("ann")))],
            Network = new Network(OneCopy: true),
            ValidEnd = world => world.Entities<DispenserDisk>(Customers)["ann"].Disk?.Last == 1,
            Properties = [new Property.Sometimes("Served", "Ann has a ticket of her own dispenser.", world =>
                world.Entities<DispenserDisk>(Dispenser.Kind).ContainsKey("ann") && world.Entities<DispenserDisk>(Customers)["ann"].Disk is not null)],
        };
        Assert.True(ModelChecker.Check(scenario).Passed);
    }

    [Fact]
    public void The_journal_writes_only_the_rows_that_changed()
    {
        var row = new JournalRow<DispenserDisk>(new Owner(1, N1, 1), 0, null);
        var first = new EntityJournal<DispenserDisk>().EmptyDisk.With("a", row);
        var third = first.With("b", row).With("c", row);
        Assert.Equal(["b"], first.With("b", row).DeltaSince(first).Rows.Keys);
        Assert.Equal(["b", "c"], third.DeltaSince(first).Rows.Keys);
        Assert.Equal(third, first.Apply(third.DeltaSince(first)));
    }

    [Fact]
    public void A_key_that_does_not_fit_is_refused() =>
        Assert.All(["", "a/b", new string('k', 65)], key => Assert.Throws<FormatException>(() => Customers.At(key)));

    private static OneRegion RegionOf(IRole<DispenserState, DispenserDisk, TicketMessage> role) =>
        new("n2/dispenser-region", new Region<DispenserState, DispenserDisk, TicketMessage>(Dispenser.Kind, role, N1));

    private static Owned<DispenserDisk> OwnedBy(string node, long epoch) => new("a", new Owner(epoch, new NodeId(node), 1), 0, null);

    private static IEnumerable<long> Tickets(OneRegion region) => region.Sent<Letter<TicketMessage>>(Client).Select(letter => ((Ticket)letter.Message).Number);

    /// <summary>After a while it takes a ticket from the dispenser with its own key, and keeps the number.</summary>
    private sealed class Customer : IRole<DispenserState, DispenserDisk, TicketMessage>
    {
        public DispenserDisk EmptyDisk { get; } = new(0);

        public DispenserState Boot(DispenserDisk disk, Turn<TicketMessage> turn)
        {
            turn.Start(Timer.Fixed("walk/in", TimeSpan.FromSeconds(1)));
            return new(disk);
        }

        public DispenserState Expire(DispenserState state, Timer timer, Turn<TicketMessage> turn)
        {
            Invariant.Require(timer.Name == "walk/in", "a timer keeps its name");
            turn.Tell(Dispenser.Kind.At(EntityKind.KeyOf(turn.Self)), new Request(0, 0, true));
            return state;
        }

        public DispenserState Receive(DispenserState state, Address sender, TicketMessage message, Turn<TicketMessage> turn)
        {
            Invariant.Require(sender == Dispenser.Kind.At("ann"), "the sender is the entity, not its region");
            return new(new DispenserDisk(((Ticket)message).Number));
        }
    }
}
