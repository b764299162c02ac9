using ActorLab.Algorithms.Register;
using ActorLab.Core;

namespace ActorLab.Algorithms.PrimaryBackup;

/// <summary>Servers on n1 and n2, the arbiter on n3, and a client on each node.</summary>
internal static class PairScenario
{
    public const string Name = "primary-backup";

    public const string NoSplitBrain = "No Split Brain";

    public static readonly ScenarioParameter HasArbiter =
        ScenarioParameter.Switch("arbiter", "a server needs n3's permission to go on alone", isOn: true);

    public static readonly ScenarioFamily Family = new(
        Name, "Primary and backup: either server can go on alone, but only a third party can stop both from doing so.",
        [HasArbiter, .. RegisterScenario.Parameters, new("views", "the checker stops beyond this view", 2, 1, 100)],
        given => With(given, Correct, new Arbiter()))
    {
        Paper = "Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources, 1976",
        Load = RegisterScenario.LoadOf,
        Guarantee = _ => RegisterProperties.Linearizable,
    };

    private static readonly Seq<NodeId> Pair = [new("n1"), new("n2")];

    public delegate PairServer NewServer(NodeId self, NodeId partner, Address? arbiter);

    public static PairServer Correct(NodeId self, NodeId partner, Address? arbiter) => new(self, partner, arbiter);

    public static Scenario Of(IEnumerable<NodeId> nodes, NewServer server, Arbiter? arbiter)
    {
        var premises = Premise.CrashFaults.Add(Premise.OfSetting("there is an arbiter", arbiter is not null, "there is no arbiter"));
        Seq<Placement> roles =
        [
            .. Pair.Select((node, i) => new Placement(
                PairServer.At(node), RoleBinding.Of(server(node, Pair[1 - i], arbiter is null ? null : Arbiter.Address)))),
        ];
        if (arbiter is not null)
        {
            roles = roles.Add(new Placement(Arbiter.Address, RoleBinding.Of(arbiter)));
        }

        return RegisterScenario.Of(Name, nodes, [.. Pair.Select(PairServer.At)], roles) with
        {
            Illustration = PairFigures.Illustration,
            Properties =
            [
                new Property.Always(NoSplitBrain, "At most one server answers clients on its own.", world => Alone(world).Count() < 2)
                {
                    Covers = Coverage.When(
                        "write with a server on its own", world => Alone(world).Any() && RegisterProperties.HasAnsweredAWrite(world)),
                    Assumes = premises,
                    Explain = world => $"{string.Join(" and ", Alone(world))} are both primary, and neither waits for the other",
                },
                RegisterProperties.ActsAsOneCopy with { Assumes = premises },
            ],
        };
    }

    public static Scenario With(ScenarioArguments given, NewServer server, Arbiter arbiter)
    {
        var views = given["views"];
        var scenario = Of(NodeId.Range(3), server, given.IsOn(HasArbiter.Name) ? arbiter : null);
        if (views > 1 && given["writes"] > 0)
        {
            var takesOver = new Property.Sometimes(
                "The Backup Takes Over", "n2 is primary on its own, and a write has been answered.",
                world => Alone(world).Contains(Pair[1]) && RegisterProperties.HasAnsweredAWrite(world));
            scenario = scenario with { Properties = scenario.Properties.Add(takesOver) };
        }

        return RegisterScenario.Explored(scenario, given, world => world.All<PairState>().All(one => one.State.Disk.View.Number <= views)
            && world.All<ArbiterState>().All(one => one.State.Disk.Number <= views));
    }

    private static IEnumerable<NodeId> Alone(IWorld world) =>
        world.Running<PairState>().Where(server => server.State.IsAlone).Select(server => server.Address.Node);
}
