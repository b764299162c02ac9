// Paxos (Lamport, "Paxos Made Simple", 2001): three nodes choose one colour. This program has one mistake.
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Sql.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("paxos", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://paxos@localhost:4053"] })
    .WithSqlPersistence("Data Source=paxos.db", LinqToDB.ProviderName.SQLiteMS)
    .WithActors((system, registry) =>
    {
        registry.Register<Proposer>(system.ActorOf(Props.Create(() => new Proposer()), "proposer"));
        system.ActorOf(Props.Create(() => new Acceptor()), "acceptor");
        system.ActorOf(Props.Create(() => new Learner()), "learner");
    }));
await builder.Build().RunAsync();

public sealed record Propose;
public sealed record Prepare(int Ballot);
public sealed record Promise(int Ballot, string? Accepted, int AcceptedIn, string Acceptor);
public sealed record Accept(int Ballot, string Value);
public sealed record Accepted(int Ballot, string Value, string Acceptor);

/// <summary>Collects promises for a new ballot (phase 1), and then asks that a value be accepted (phase 2).</summary>
public sealed class Proposer : ReceiveActor
{
    private readonly List<Promise> _promises = [];
    private int _ballot;
    private string _value = Node.Colour;

    public Proposer()
    {
        Receive<Propose>(_ =>
        {
            // No two nodes share a ballot: n1 has 1, 4, 7 and so on, and n2 has 2, 5, 8.
            _ballot = _ballot == 0 ? Node.Number : _ballot + Node.Count;
            _promises.Clear();
            Node.TellAll(Context, "acceptor", new Prepare(_ballot));
        });
        Receive<Promise>(OnPromise);
    }

    private void OnPromise(Promise promise)
    {
        if (promise.Ballot != _ballot)
        {
            return;
        }

        _promises.Add(promise);
        if (_promises.Count == Node.Majority)
        {
            // An accepted value may already be chosen, so the one with the highest ballot replaces our own.
            _value = _promises.MaxBy(reply => reply.AcceptedIn)!.Accepted ?? Node.Colour;
            Node.TellAll(Context, "acceptor", new Accept(_ballot, _value));
        }
    }
}

/// <summary>Stores each answer before sending it, so that a restart forgets nothing.</summary>
public sealed class Acceptor : ReceivePersistentActor
{
    private int _promised;
    private string? _accepted;
    private int _acceptedIn;

    public Acceptor()
    {
        Recover<Promise>(Apply);
        Recover<Accepted>(Apply);
        Command<Prepare>(OnPrepare);
        Command<Accept>(OnAccept);
    }

    public override string PersistenceId => $"acceptor-{Node.Name}";

    private void OnPrepare(Prepare prepare)
    {
        // Each ballot is promised only once, so a restarted proposer cannot win the same ballot twice.
        if (prepare.Ballot <= _promised)
        {
            return;
        }

        Persist(new Promise(prepare.Ballot, _accepted, _acceptedIn, Node.Name), promise =>
        {
            Apply(promise);
            Sender.Tell(promise);
        });
    }

    private void OnAccept(Accept accept)
    {
        Persist(new Accepted(accept.Ballot, accept.Value, Node.Name), accepted =>
        {
            Apply(accepted);
            Node.TellAll(Context, "learner", accepted);
        });
    }

    private void Apply(Promise promise) => _promised = promise.Ballot;

    private void Apply(Accepted accepted)
    {
        _promised = Math.Max(_promised, accepted.Ballot);
        _accepted = accepted.Value;
        _acceptedIn = accepted.Ballot;
    }
}

/// <summary>Learns that a value is chosen when a majority has accepted it in the same ballot.</summary>
public sealed class Learner : ReceiveActor
{
    private readonly HashSet<string> _chosen = [];
    private readonly HashSet<Accepted> _votes = [];

    public Learner() => Receive<Accepted>(accepted =>
    {
        _votes.Add(accepted);
        if (_votes.Count(vote => vote.Ballot == accepted.Ballot) == Node.Majority)
        {
            _chosen.Add(accepted.Value);
            Context.System.EventStream.Publish(("always", "only one value is chosen", _chosen.Count == 1));
        }
    });
}

public static class Node
{
    public const int Count = 3;
    public const int Majority = 2;
    public static readonly string Name = Environment.GetEnvironmentVariable("ACTORLAB_NODE") ?? "n1";
    public static readonly int Number = int.Parse(Name[1..]);
    public static readonly string Colour = Number switch { 1 => "blue", 2 => "red", _ => "green" };

    public static void TellAll(IActorContext context, string actor, object message)
    {
        foreach (var member in Cluster.Get(context.System).State.Members)
        {
            context.ActorSelection($"{member.Address}/user/{actor}").Tell(message, context.Self);
        }
    }
}
