using System.Net;
using System.Text.Json.Nodes;

namespace ActorLab.Specs.Processes;

/// <summary>A transfer of leadership over HTTP is done when the named server leads, and not before.</summary>
[Trait("Tier", "Weekly")]
public sealed class TransferSpecs
{
    [Fact]
    public async Task A_server_that_nobody_votes_for_does_not_take_over()
    {
        await using var lab = await LabProcess.Start("--nodes=3", "--store=memory");
        using var http = lab.Http(LabProcess.StartLimit);
        Assert.Equal((HttpStatusCode.OK, true), await Transfer("n2", "n1"));

        foreach (var voter in (string[])["n1", "n2"])
        {
            var (exit, said) = await lab.Pbm($"link drop --from {voter} --to n3 --scenario raft --message RequestVoteReply");
            Assert.True(exit == 0, said);
        }

        Assert.Equal((HttpStatusCode.ServiceUnavailable, false), await Transfer("n1", "n3"));
        Assert.Equal(1, (await lab.Pbm("raft transfer n3")).Exit);

        // Whether it is said that the server leads; each node is asked, for the leader is not the only one to answer.
        async Task<(HttpStatusCode Status, bool Leads)> Transfer(string node, string to)
        {
            var call = new { operation = "transfer", arguments = new { to }, timeout = "60s" };
            using var response = await http.PostAsJsonAsync(lab.NodeUri(node, "scenarios/raft/operations"), call);
            var body = await response.Content.ReadFromJsonAsync<JsonObject>();
            return (response.StatusCode, ((string?)body!["says"])?.StartsWith($"{to} leads term ", StringComparison.Ordinal) == true);
        }
    }
}
