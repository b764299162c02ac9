using ActorLab.Algorithms.Register;
using ActorLab.Core;

namespace ActorLab.Algorithms.ChainReplication;

/// <summary>The master on the last node, a server on each of the others, and a client on all.</summary>
internal static class ReplicationScenario
{
    public const string Name = "chain-replication";

    public const string UpdatePropagation = "Update Propagation";

    public static readonly ScenarioParameter Confirms =
        ScenarioParameter.Switch("confirm", "the master confirms each read, in case it has removed a tail that still runs", isOn: true);

    public static readonly ScenarioFamily Family = new(
        Name, "Chain replication: writes enter at the head, and the tail answers them and all reads.",
        [
            new("servers", "the length of the chain; the master has a further node", 3, 1, 8),
            Confirms,
            .. RegisterScenario.Parameters,
            new("epochs", "the checker stops beyond this epoch; each change of the chain begins one", 2, 1, 100),
        ],
        given => With(given, setup => new ChainServer(setup)))
    {
        Paper = "van Renesse and Schneider, Chain Replication for Supporting High Throughput and Availability, 2004, section 3",
        Load = RegisterScenario.LoadOf,
        Guarantee = _ => RegisterProperties.Linearizable,
    };

    /// <exception cref="FormatException">There is only one node.</exception>
    public static Scenario Of(Seq<NodeId> nodes, bool confirmsReads, Func<ChainSetup, ChainServer> server)
    {
        if (nodes.Count < 2)
        {
            throw new FormatException($"{Name} needs at least 2 nodes: one for the master, and one for each server.");
        }

        var chain = new ServerChain(1, nodes.Take(nodes.Count - 1));
        var setup = new ChainSetup(chain, new Address(nodes.Last, ChainMaster.RoleName), confirmsReads);
        var servers = chain.Servers.Select(ChainServer.At).ToSeq();
        Seq<Placement> roles =
        [
            .. servers.Select(address => new Placement(address, RoleBinding.Of(server(setup)))),
            new(setup.Master, RoleBinding.Of(new ChainMaster(chain))),
        ];
        return RegisterScenario.Of(Name, nodes, servers, roles) with
        {
            Illustration = ReplicationFigures.Illustration,
            Properties =
            [
                new Property.Always(
                    UpdatePropagation, "No server of the chain is ahead of its predecessor.", world => Overtaker(world) is null)
                {
                    Covers = Coverage.When(
                        "write that was passed on",
                        world => world.All<ChainServerState>().Count(server => server.State.Disk.Copy.Version > 0) > 1),
                    Assumes = Premise.CrashFaults,
                    Explain = Overtaker,
                },
                RegisterProperties.ActsAsOneCopy with
                {
                    Assumes = Premise.CrashFaults.Add(
                        Premise.OfSetting("the master confirms reads", confirmsReads, "the master does not confirm reads")),
                },
            ],
        };
    }

    public static Scenario With(ScenarioArguments given, Func<ChainSetup, ChainServer> server)
    {
        var epochs = given["epochs"];
        var scenario = Of([.. NodeId.Range(given["servers"] + 1)], given.IsOn(Confirms.Name), server);
        if (epochs > 1 && given["servers"] > 1 && given["writes"] > 0)
        {
            var changes = new Property.Sometimes(
                "The Chain Changes", "The master has removed a server, and a write has been answered.",
                world => Masters(world).Any(master => master.Chain.Epoch > 1) && RegisterProperties.HasAnsweredAWrite(world));
            scenario = scenario with { Properties = scenario.Properties.Add(changes) };
        }

        return RegisterScenario.Explored(scenario, given, world => Masters(world).All(master => master.Chain.Epoch <= epochs));
    }

    private static IEnumerable<ChainMasterDisk> Masters(IWorld world) => world.All<ChainMasterState>().Select(one => one.State.Disk);

    /// <summary>A clause that names a server that is ahead of its predecessor; null if none is.</summary>
    private static string? Overtaker(IWorld world)
    {
        var versions = world.All<ChainServerState>().ToMap(server => server.Address.Node, server => server.State.Disk.Copy.Version);
        var chain = Masters(world).SelectMany(master => master.UpToDate).Where(versions.ContainsKey).ToList();
        return chain.Zip(chain.Skip(1)).Where(pair => versions[pair.First] < versions[pair.Second])
            .Select(pair => $"{pair.Second} has version {versions[pair.Second]}, but {pair.First} before it has {versions[pair.First]}")
            .FirstOrDefault();
    }
}
