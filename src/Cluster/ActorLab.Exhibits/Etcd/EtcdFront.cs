using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using ActorLab.Cluster;
using ActorLab.Core;
using Grpc.Core;

namespace ActorLab.Exhibits.Etcd;

/// <summary>Takes requests of etcd's API to the client role of Raft on this node, and knows who the members are.</summary>
internal sealed class EtcdFront(LabNode node, NodeConfig config, string token)
{
    /// <summary>Of the API, not of the lab: clients choose by it what they may ask for.</summary>
    public const string Version = "3.4.0";

    private const string Raft = "raft";

    private readonly byte[] _token = Encoding.UTF8.GetBytes(token);
    private readonly ulong _cluster = IdOf(config.LabId);
    private readonly ulong _member = IdOf(config.Name);

    /// <summary>Whether a caller knows the lab's token.</summary>
    public bool Knows(string? given) => given is not null && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(given), _token);

    /// <summary>Puts a command to the store.</summary>
    /// <exception cref="RpcException">It was refused, failed, or its end is unknown.</exception>
    public async Task<KvReply.Transacted> Ask(KvCommand.Transact command, ServerCallContext call)
    {
        if (KvLimits.Refusal(command) is { } refusal)
        {
            throw EtcdErrors.Invalid(refusal);
        }

        var limits = CallLimits.Of(call.Deadline, DateTime.UtcNow);
        var (running, began) = (Running, Stopwatch.GetTimestamp());
        var result = await running.Operations.SubmitAsync(
            RaftServer.ClientRoleName, number => new Invoke(number, command, limits.OfRole), limits.OfCall, call.CancellationToken,
            command.OnlyReads).ConfigureAwait(false);
        running.Activity.Ended(command, result, began);
        return result switch
        {
            { Outcome: Outcome.Ok, Reply: KvReply.Transacted done } => done,
            { Outcome: Outcome.Ok, Reply: KvReply.TooLarge large } => throw new RpcException(new Status(StatusCode.ResourceExhausted, large.Reason)),
            { Outcome: Outcome.Failed } => throw EtcdErrors.Unavailable(result.Reason, !command.OnlyReads),
            _ => throw new RpcException(new Status(StatusCode.DeadlineExceeded, result.Reason)),
        };
    }

    /// <param name="revision">In the store's counting; null where it is not known, which is told as 0.</param>
    public ResponseHeader Header(long? revision) => new()
    {
        ClusterId = _cluster,
        MemberId = _member,
        Revision = revision is { } known ? EtcdRevisions.FromStore(known) : 0,
        RaftTerm = (ulong)(Server?.CurrentTerm ?? 0),
    };

    /// <summary>As of what this node has applied.</summary>
    public ResponseHeader Header() => Header(Server?.Machine.Revision);

    public StatusResponse Status()
    {
        var server = Recovered;
        var bytes = BytesOf(config.DataDir);
        return new StatusResponse
        {
            Header = Header(),
            Version = Version,
            Leader = server.LeaderId is { } leader ? IdOf(leader.Name) : 0,
            RaftIndex = (ulong)server.CommitIndex,
            RaftTerm = (ulong)server.CurrentTerm,
            RaftAppliedIndex = (ulong)server.LastApplied,
            IsLearner = server.Configuration.Learners.Contains(node.Node),
            DbSize = bytes,
            DbSizeInUse = bytes,
            Errors = { server.LeaderId is null ? [EtcdErrors.NoLeader] : Array.Empty<string>() },
        };
    }

    /// <summary>As of the configuration that this node's server uses.</summary>
    public IEnumerable<Member> Members()
    {
        var server = Recovered;
        return Of(server.Configuration.Voters, false).Concat(Of(server.Configuration.Learners, true));
    }

    private IEnumerable<Member> Of(Set<NodeId> nodes, bool areLearners) => nodes
        .Join(config.Peers, member => member.Name, peer => peer.Name, (_, peer) => peer)
        .Select(peer => new Member
        {
            IsLearner = areLearners,
            ID = IdOf(peer.Name),
            Name = peer.Name,
            PeerURLs = { $"http://{peer.Address}:{peer.RemotingPort}" },
            ClientURLs = { $"http://{config.Address}:{peer.ClientPort}" },
        });

    private HostedScenario Running => node.Find(Raft)
        ?? throw EtcdErrors.Unavailable($"{Raft} is not running: scenario start {Raft} starts it.", isWrite: true);

    private RaftState Recovered => Server ?? throw EtcdErrors.Unavailable($"{node.Node} is reading its log.");

    private RaftState? Server => Running.Role(RaftServer.RoleName)?.DurableState as RaftState;

    /// <summary>A number that is the same on every node; never 0, which means nobody.</summary>
    private static ulong IdOf(string name) => BitConverter.ToUInt64(SHA256.HashData(Encoding.UTF8.GetBytes(name))) | 1;

    private static long BytesOf(string folder) =>
        Directory.EnumerateFiles(folder, "*.db*").Sum(file => new FileInfo(file) is { Exists: true } info ? info.Length : 0);
}
