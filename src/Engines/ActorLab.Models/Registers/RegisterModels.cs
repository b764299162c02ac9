using ActorLab.Core;

namespace ActorLab.Models;

/// <summary>The scenarios of roles in this project, by name.</summary>
public static class RegisterModels
{
    public static Seq<ScenarioFamily> All { get; } = [Abd.Family, RegisterPaxos.Family, SingleCopyRegister.Family];

    /// <summary>The parameters that all have.</summary>
    internal static Seq<ScenarioParameter> Parameters(int servers, int most, int least = 1) =>
    [
        new ScenarioParameter("servers", "how many servers", servers, least, most),
        new ScenarioParameter("clients", "how many clients, each of which writes and then reads", 2, 1, 6),
        new ScenarioParameter("puts", "how often each client writes", 1, 1, 3),
    ];

    /// <summary>Servers <c>s0</c>, <c>s1</c>, .. and clients <c>c0</c>, <c>c1</c>, ..</summary>
    /// <param name="name">Of the scenario.</param>
    /// <param name="given">The parameters that all have.</param>
    /// <param name="server">A server, given the others.</param>
    /// <param name="isAnswered">Whether every request gets an answer.</param>
    internal static Scenario Of(
        string name, ScenarioArguments given, Func<Address, Seq<Address>, RoleBinding> server, bool isAnswered = true)
    {
        Seq<Address> servers = [.. Enumerable.Range(0, given["servers"]).Select(i => new Address(new NodeId($"s{i}"), "server"))];
        return new Scenario
        {
            Name = name,
            Placements =
            [
                .. servers.Select(at => new Placement(at, server(at, Seq.ToSeq(servers.Where(other => other != at))))),
                .. Enumerable.Range(0, given["clients"]).Select(i => new Placement(
                    new Address(new NodeId($"c{i}"), "client"), RoleBinding.Of(new RegisterClient(i, servers, given["puts"])))),
            ],
            Illustration = new() { Facts = RegisterFacts.Of },
            Network = new Network(NoOpDeliversStay: true),
            Observers = [RegisterHistory.Observer],
            ValidEnd = isAnswered ? world => world.Observed(RegisterHistory.Observer).Open.IsEmpty : ValidEnds.Anywhere,
            Properties =
            [
                new Property.Always(
                    "Linearizable", "Each operation takes effect atomically, between its call and its return.",
                    world => world.Observed(RegisterHistory.Observer).IsLinearizable)
                {
                    Covers = Coverage.When("read of a written value", world =>
                        world.Observed(RegisterHistory.Observer).Done.Values
                            .Any(done => done.Any(operation => operation.Read is not null))),
                    Assumes = Premise.CrashFaults,
                },
                new Property.Sometimes(
                    "Value Chosen", "A client reads a value that was written.",
                    world => world.Observed(RegisterHistory.Observer).Done.Values.Any(done => done.Any(one => one.Read is not null))),
            ],
        };
    }
}
