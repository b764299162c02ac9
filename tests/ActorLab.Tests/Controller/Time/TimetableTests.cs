using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Time;

public sealed class TimetableTests
{
    private static readonly NodeId N2 = new("n2");

    private readonly Timetable _table = new(new Random(7));

    [Fact]
    public void A_link_keeps_its_order_and_a_message_keeps_its_number_from_look_to_look()
    {
        var held = Enumerable.Range(1, 50).Select(Message).ToList();
        _table.See(N2, held, [], 100);
        var first = _table.Flights.ToList();
        _table.See(N2, held.Skip(1), [], 5_000);

        Assert.Equal(held, first.Select(flight => flight.Message));
        Assert.All(first, flight => Assert.InRange(flight.Due - 100, Timetable.MinLatency, Timetable.MaxLatency));
        Assert.Equal(first.Skip(1), _table.Flights);
    }

    [Fact]
    public void The_delay_of_a_rule_passes_in_held_time_and_only_a_rule_lets_messages_overtake()
    {
        _table.Announce(Message(1) with { Delay = 300_000 }, 0);
        _table.Announce(Message(3) with { Overtakes = true }, 0);
        _table.See(N2, [Message(1), Message(2), Message(3)], [], 0);

        Assert.Equal([3, 1, 2], _table.Flights.Select(flight => flight.Message.Key.Number));
        Assert.True(_table.Flights.Last().Due >= 300_000);
    }

    [Fact]
    public void Each_copy_of_a_message_is_a_flight_of_its_own()
    {
        _table.See(N2, [Message(1)], [], 0);
        _table.See(N2, [Message(1), Message(1)], [], 0);
        _table.Remove(_table.Flights.First());
        _table.See(N2, [Message(1)], [], 0);

        Assert.Equal(2, Assert.Single(_table.Flights).Id);
    }

    [Fact]
    public void A_lost_message_is_shown_on_its_way_but_never_happens()
    {
        _table.Announce(Message(1) with { LostTo = "the link is cut" }, 0);
        _table.See(N2, [], [], 1);
        Assert.Single(_table.Flights);
        Assert.Null(_table.Next(_ => true));

        _table.See(N2, [], [], Timetable.MaxLatency);
        Assert.Empty(_table.Flights);
    }

    [Fact]
    public void The_next_event_is_the_earliest_at_a_node_that_can_act()
    {
        var (soon, late) = (new ArmedTimer("n2/server", "soon", 5, 5), new ArmedTimer("n3/server", "late", 900_000, 900_000));
        _table.See(N2, [Message(1)], [soon], 0);
        _table.See(new NodeId("n3"), [], [late], 0);

        Assert.Equal(soon, _table.Next(_ => true)!.Timer);
        Assert.Equal(late, _table.Next(node => node != N2)!.Timer);
        _table.See(N2, [Message(1)], [], 5);
        Assert.NotNull(_table.Next(_ => true)!.Flight);
    }

    private static SlowMessage Message(int number) => new(new MessageKey("n1/server", number), "n2/server", "Ping", $"Ping {number}");
}
