// Distributed snapshots (Chandy and Lamport, 1985): a bank counts the money of its three branches while they keep
// sending it to each other. This program has one mistake.
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;

var builder = Host.CreateApplicationBuilder(args);
builder.Services.AddAkka("bank", akka => akka
    .WithRemoting("localhost", 4053)
    .WithClustering(new ClusterOptions { SeedNodes = ["akka.tcp://bank@localhost:4053"], Roles = [Bank.Me] })
    .WithActors((system, registry) =>
    {
        registry.Register<Branch>(system.ActorOf(Props.Create(() => new Branch()), "branch"));
        registry.Register<Auditor>(system.ActorOf(Props.Create(() => new Auditor()), "auditor"));
    }));
await builder.Build().RunAsync();

public sealed record SendMoney(int Amount, string To);
public sealed record Transfer(int Amount, string From);
public sealed record TakeSnapshot(long Snapshot);
public sealed record Marker(string From, int TotalSent, string Initiator, long Snapshot);
public sealed record Report(int Balance, int InChannels, string From, long Snapshot);

public sealed class Branch : ReceiveActor
{
    private readonly Dictionary<string, int> _sent = Bank.Others.ToDictionary(name => name, _ => 0);
    private readonly Dictionary<string, int> _received = Bank.Others.ToDictionary(name => name, _ => 0);
    private readonly Dictionary<long, Recording> _recordings = [];
    private int _balance = 100;
    private int _recorded;

    public Branch()
    {
        Receive<SendMoney>(OnSendMoney);
        Receive<Transfer>(OnTransfer);
        Receive<TakeSnapshot>(request => RecordState(request.Snapshot, Bank.Me));
        Receive<Marker>(OnMarker);
    }

    private void OnSendMoney(SendMoney request)
    {
        if (request.Amount <= _balance)
        {
            _balance -= request.Amount;
            _sent[request.To] += request.Amount;
            Bank.Tell(Context, request.To, "branch", new Transfer(request.Amount, Bank.Me));
        }
    }

    private void OnTransfer(Transfer transfer)
    {
        _balance += transfer.Amount;
        _received[transfer.From] += transfer.Amount;
    }

    // The marker-sending rule. Akka keeps the order of messages between two actors, so on each channel the marker
    // separates the transfers that were sent before the snapshot from those that were sent after it.
    private void RecordState(long snapshot, string initiator)
    {
        _recorded = _balance;
        _recordings[snapshot] = new Recording(_balance);
        foreach (var other in Bank.Others)
        {
            Bank.Tell(Context, other, "branch", new Marker(Bank.Me, _sent[other], initiator, snapshot));
        }
    }

    // The marker-receiving rule. The first marker records the state, and each marker ends its channel's recording.
    private void OnMarker(Marker marker)
    {
        if (!_recordings.ContainsKey(marker.Snapshot))
        {
            RecordState(marker.Snapshot, marker.Initiator);
        }

        // The paper assumes that nothing fails. If a transfer was lost or a branch has restarted, we give up.
        if (marker.TotalSent != _received[marker.From])
        {
            return;
        }

        var recording = _recordings[marker.Snapshot];
        if (recording.OpenChannels.Remove(marker.From) && recording.OpenChannels.Count == 0)
        {
            var report = new Report(recording.Balance, recording.InChannels, Bank.Me, marker.Snapshot);
            Bank.Tell(Context, marker.Initiator, "auditor", report);
        }
    }

    /// <summary>This branch's part of one snapshot: its balance, and the money that was on its way here.</summary>
    private sealed class Recording(int balance)
    {
        public int Balance { get; } = balance;
        public int InChannels { get; set; }
        public HashSet<string> OpenChannels { get; } = [.. Bank.Others];
    }
}

/// <summary>Starts a snapshot at its own branch, and adds up the reports of all three.</summary>
public sealed class Auditor : ReceiveActor
{
    private readonly Dictionary<long, Dictionary<string, int>> _snapshots = [];
    private int _total;

    public Auditor()
    {
        Receive<TakeSnapshot>(request =>
        {
            _snapshots[request.Snapshot] = [];
            Bank.Tell(Context, Bank.Me, "branch", request);
        });
        Receive<Report>(OnReport);
    }

    private void OnReport(Report report)
    {
        if (!_snapshots.TryGetValue(report.Snapshot, out var parts))
        {
            return; // This node has restarted since the snapshot began.
        }

        parts[report.From] = report.Balance + report.InChannels;
        if (parts.Count == Bank.Branches.Length)
        {
            _total = parts.Values.Sum();
            Context.System.EventStream.Publish(("always", "each snapshot adds up to 300", _total == 300));
        }
    }
}

public static class Bank
{
    public static readonly string Me = Environment.GetEnvironmentVariable("ACTORLAB_NODE") ?? "n1";
    public static readonly string[] Branches = ["n1", "n2", "n3"];
    public static readonly string[] Others = [.. Branches.Except([Me])];

    /// <summary>Each node has its name as its cluster role, so that the others can find it.</summary>
    public static void Tell(IActorContext context, string node, string actor, object message)
    {
        foreach (var member in Cluster.Get(context.System).State.Members.Where(member => member.HasRole(node)))
        {
            context.ActorSelection($"{member.Address}/user/{actor}").Tell(message, context.Self);
        }
    }
}
