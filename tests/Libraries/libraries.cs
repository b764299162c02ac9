#:project App/Libraries.csproj
using ActorLab.Agent;
using Libraries;
using Orleans;

public sealed class Silos : ClusterApp
{
    public Silos()
    {
        Nodes<Mailer>(3);
        Counter("tally", keys: 3,
            add: (node, key, amount) => node.Service<IGrainFactory>().GetGrain<ITally>(key).Add(amount),
            read: (node, key) => node.Service<IGrainFactory>().GetGrain<ITally>(key).Total());
        Operation("usage", (node, _) => node.Http.GetStringAsync("usage"));
    }
}

/// <summary>The variable LIBRARY says which queue it has.</summary>
public sealed class Mails : ClusterApp
{
    public Mails()
    {
        Nodes<Mailer>(2).WithEnvironment("ConnectionStrings__Mail", Postgres("mail"));
        Operation("order", (node, number) => node.Service<IMailQueue>().Order(number));
        Finally("Every mail is sent", async (node, calls) =>
        {
            var sent = await node.Query<long>("mail", "select number from sent");
            var ordered = calls.Where(call => call.IsAcknowledged).Select(call => call.Number);
            return ordered.Except(sent).Select(number => $"Mail {number} was not sent.").FirstOrDefault();
        });
    }
}

/// <summary>It names a hosted server, as an application's own settings would.</summary>
public sealed class Counters : ClusterApp
{
    public Counters()
    {
        Nodes<Mailer>(2).WithEnvironment("LIBRARY", "Redis").WithEnvironment("ConnectionStrings__Hits", "cache.example:7001,password=any");
        Counter("hits", keys: 2,
            add: (node, key, amount) => node.Service<Hits>().Add(key, amount),
            read: (node, key) => node.Service<Hits>().Read(key));
    }
}
