using ActorLab.Core;

namespace ActorLab.Algorithms.PingPong;

/// <summary>Two players on two nodes.</summary>
public static class PingPongScenario
{
    public static readonly Address Pinger = Address.Parse("n1/pinger");

    public static readonly Address Ponger = Address.Parse("n2/ponger");

    public static readonly ScenarioFamily Family = new(
        "ping-pong",
        "Two players answer each other, counting.",
        [
            new ScenarioParameter("last", "the count at which the game ends", 5, 1, 1_000_000),
            ScenarioParameter.Switch("lossy", "messages may vanish"),
            ScenarioParameter.Switch("duplicating", "messages may arrive more than once"),
        ],
        arguments => Of(arguments["last"], NetworkOf(arguments)))
    {
        Paper = "stateright/stateright, src/actor/actor_test_util.rs",
    };

    internal static Network NetworkOf(ScenarioArguments given) => new(Lossy: given.IsOn("lossy"), Duplicating: given.IsOn("duplicating"));

    /// <summary>The game over a network. A message that is too old stays in the network, where nothing comes of it.</summary>
    public static Scenario Of(int last, Network network) => Of(last, network, end => new Ponger(end));

    internal static Scenario Of(int last, Network network, Func<int, Ponger> ponger) => new()
    {
        Name = "ping-pong",
        Illustration = new() { Facts = FactsOf },
        Placements = [new Placement(Pinger, RoleBinding.Of(new Pinger(Ponger, last))), new Placement(Ponger, RoleBinding.Of(ponger(last)))],
        Network = network with { NoOpDeliversStay = true },
        Properties = [PingPongProperties.DeltaWithinOne, PingPongProperties.ReachesLast(last)],
        ValidEnd = network.Lossy ? ValidEnds.Anywhere : PingPongProperties.IsOver(last), // Nobody repeats what is lost.
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        Count count => [$"has counted to {count.Value}"],
        _ => [],
    };
}
