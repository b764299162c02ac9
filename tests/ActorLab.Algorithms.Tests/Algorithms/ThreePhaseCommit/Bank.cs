using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.ThreePhase;
using ActorLab.Core;

namespace ActorLab.Tests.ThreePhase;

/// <summary>Four sites in synchronous rounds. Messages travel only within a group, and a site in no group is down.</summary>
internal sealed class Bank(params Seq<Set<NodeId>> groups)
{
    public static readonly Set<NodeId> Nodes = NodeId.Range(4);
    public static readonly TransactionId First = new(Nodes[0], 1, 1);

    private readonly Dictionary<NodeId, OneRole<SiteState, SiteDisk, SiteMessage>> _sites = Nodes.ToDictionary(
        node => node, node => new OneRole<SiteState, SiteDisk, SiteMessage>($"{node}/site", new Site(new SiteOptions(Nodes, TimeSpan.FromSeconds(1)))));

    public OneRole<SiteState, SiteDisk, SiteMessage> this[NodeId node] => _sites[node];

    public static CommitCommand.Transfer Transfer(string from, string to, long amount = 1) =>
        new(Account.Parse(from), [.. to.Split(',').Select(Account.Parse)], amount);

    /// <summary>Leads a site to a state of the first transaction. What it sends on the way is lost.</summary>
    public void Bring(NodeId node, char state)
    {
        var site = this[node];
        if (node == First.Coordinator)
        {
            site.Ask(1, Transfer("a@n1", "a@n2,a@n3,a@n4"));
            foreach (var voter in state is 'p' or 'c' ? Nodes.Remove(node) : [])
            {
                site.Hear($"{voter}/site", new SiteMessage.Vote(First, null, []));
            }
        }
        else if (state != 'q')
        {
            site.Hear("n1/site", new SiteMessage.VoteRequest(First, new(Map.Of(("a", 1L)), Nodes), []));
            if (state is 'p' or 'c')
            {
                site.Hear("n1/site", new SiteMessage.Prepare(First));
            }
        }

        if (state is 'a' or 'c')
        {
            site.Hear("n1/site", new SiteMessage.Decide(First, state == 'c' ? Decision.Commit : Decision.Abort));
        }

        Assert.Equal(state, site.Forget().State.Disk.StateOf(First));
    }

    public void Deliver()
    {
        while (Nodes.Any(node => this[node].Effects.Count > 0))
        {
            foreach (var from in Nodes)
            {
                var sent = this[from].Effects.OfType<Effect.Send>().ToList();
                this[from].Forget();
                foreach (var send in sent.Where(send => groups.Any(group => group.Contains(from) && group.Contains(send.To.Node))))
                {
                    this[send.To.Node].Hear($"{from}/site", (SiteMessage)send.Message);
                }
            }
        }
    }

    /// <summary>What each group has decided after two timeouts. A site that never heard of the transaction has moved nothing.</summary>
    public IEnumerable<string> Terminate()
    {
        for (var round = 0; round < 2; round++)
        {
            foreach (var node in groups.SelectMany(group => group).Where(node => !this[node].State.Rounds.IsEmpty))
            {
                this[node].Expire($"timeout-{First}");
            }

            Deliver();
        }

        return groups.Select(group => Assert.Single(group.Select(node => this[node].State.Disk.StateOf(First) switch
        {
            'c' => "commit",
            'a' or 'q' => "abort",
            _ => "blocked",
        }).Distinct()));
    }
}
