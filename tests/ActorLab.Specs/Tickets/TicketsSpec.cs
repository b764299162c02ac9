using ActorLab.Algorithms.Tickets;
using ActorLab.Cluster;
using ActorLab.Core.Entities;

namespace ActorLab.Specs;

/// <summary>Claim: a dispenser's numbers keep rising while it is moved, cut off and killed, and while its journal restarts.</summary>
[Trait("Tier", "CI")]
public sealed class TicketsSpec(ITestOutputHelper output)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(40);

    [Fact(Timeout = LabSpec.Limit)]
    public async Task A_dispenser_goes_on_wherever_it_lives()
    {
        await using var spec = await LabSpec.Start(
            output, new SpecOptions { Scenario = names => TicketsScenario.OnNodes(NodeId.Range(names.Count)), Store = StoreKind.Sqlite });
        List<long> tickets = [await Take(spec[n2])];
        Assert.Equal("n3", (await Ask<Owner>(spec[n3], Dispenser.Kind.RegionRole, new MoveHere("a"))).Node.Name);
        tickets.Add(await Take(spec[n3]));

        await spec.Isolate(n3);
        tickets.Add(await Take(spec[n2]));
        var fromFormerOwner = Take(spec[n3]);
        tickets.Add(await Take(spec[n2]));
        await spec.Heal();
        tickets.Add(await fromFormerOwner);

        await spec.Crash(n2);
        await spec.Crash(n1);
        await spec.Restart(n1);
        tickets.Add(await Take(spec[n1]));
        Assert.Equal(tickets.Distinct().Order(), tickets);
    }

    private static Task<long> Take(SpecNode node) => Ask<long>(node, TicketClient.RoleName, new TicketCommand("a", Takes: true));

    private static async Task<T> Ask<T>(SpecNode node, string role, object command)
    {
        var result = await node.Submit(role, number => new Invoke(number, command), Limit);
        Assert.True(result.Outcome == Outcome.Ok, result.Reason);
        return Assert.IsType<T>(result.Reply);
    }
}
