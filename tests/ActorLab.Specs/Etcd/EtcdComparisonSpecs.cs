using ActorLab.Console;
using ActorLab.Exhibits.Etcd;
using ActorLab.Specs.Processes;
using Google.Protobuf;
using Grpc.Core;

namespace ActorLab.Specs.Etcd;

/// <summary>The same requests to a lab and to a real etcd, and the same answers.</summary>
[Trait("Tier", "Weekly")]
public sealed class EtcdComparisonSpecs(ITestOutputHelper output)
{
    private const int Requests = 2_000;

    [ProgramFact("etcd", "etcd-server")]
    public async Task A_lab_answers_as_etcd_does()
    {
        var seed = SpecSeed.Next();
        output.WriteLine($"Seed {seed}: set {SpecSeed.Variable}={seed} to see the same requests again.");
        await using var lab = await LabProcess.Start("--nodes=1", "--etcd=0", "--store=memory");
        await using var etcd = await EtcdServer.Start();
        var token = LabToken.Read(lab.Run.TokenFile);
        using var client = new GrpcClient(lab.Run.Nodes[0].ClientPort, token);
        var dice = new EtcdDice(seed);
        var (revision, seen) = (1L, new HashSet<string>());
        for (var number = 1; number <= Requests; number++)
        {
            var (method, request) = dice.Next(revision);
            if (request is RangeRequest { Revision: > 0 })
            {
                await etcd.Compact(revision);
            }

            var expected = await Ask(etcd.Client, method, request);
            var actual = await Ask(client, method, request);
            Assert.True(expected == actual, $"""
                Request {number} of seed {seed}, {method}: {request}
                etcd: {expected}
                lab:  {actual}
                """);
            revision = Math.Max(revision, expected.Revision);
            seen.Add($"{method} {expected.End}");
        }

        await etcd.WantPassword(token);
        foreach (var password in (string[])[token, "another", ""])
        {
            var request = new AuthenticateRequest { Name = "root", Password = password };
            Assert.Equal(await Ask(etcd.Client, "Auth/Authenticate", request), await Ask(client, "Auth/Authenticate", request));
        }

        output.WriteLine($"{Requests} requests, {revision} revisions, {seen.Count} ways to end:\n{string.Join('\n', seen.Order())}");
    }

    private static async Task<(string End, string Answer, long Revision)> Ask(GrpcClient client, string method, IMessage request)
    {
        var (status, bytes) = await client.Call($"/etcdserverpb.{method}", request.ToByteArray());
        var end = $"{status.StatusCode} {status.Detail}";
        if (status.StatusCode != StatusCode.OK)
        {
            return (end, "", 0);
        }

        IMessage answer = method switch
        {
            "KV/Range" => RangeResponse.Parser.ParseFrom(bytes),
            "KV/Put" => PutResponse.Parser.ParseFrom(bytes),
            "KV/DeleteRange" => DeleteRangeResponse.Parser.ParseFrom(bytes),
            "KV/Txn" => TxnResponse.Parser.ParseFrom(bytes),
            "Cluster/MemberList" => MemberListResponse.Parser.ParseFrom(bytes),
            "Maintenance/Alarm" => AlarmResponse.Parser.ParseFrom(bytes),
            "Auth/Authenticate" => AuthenticateResponse.Parser.ParseFrom(bytes),
            _ => StatusResponse.Parser.ParseFrom(bytes),
        };
        var header = (ResponseHeader?)answer.Descriptor.Fields[1].Accessor.GetValue(answer);
        ForgetWhatMustDiffer(answer, header);
        return (end, answer.ToString()!, header?.Revision ?? 0);
    }

    private static void ForgetWhatMustDiffer(IMessage answer, ResponseHeader? header)
    {
        if (header is not null)
        {
            (header.ClusterId, header.MemberId) = (0, 0); // each cluster makes its own
            header.RaftTerm = 0; // counts elections, and those take their own course
        }

        switch (answer)
        {
            case MemberListResponse { Members: [var member] }:
                (member.ID, member.Name) = (0, "");
                member.PeerURLs.Clear(); // ports of their own
                member.ClientURLs.Clear();
                break;
            case StatusResponse status:
                Assert.True(status.Leader != 0 && status.RaftAppliedIndex <= status.RaftIndex && status.DbSizeInUse <= status.DbSize);
                (status.Leader, status.RaftTerm) = (0, 0); // as in the header
                (status.RaftIndex, status.RaftAppliedIndex) = (0, 0); // the lab's log has sessions, etcd's has its members and versions
                (status.DbSize, status.DbSizeInUse) = (0, 0); // other stores
                status.Version = ""; // the lab says which API it speaks
                break;
            case AuthenticateResponse authenticated:
                Assert.NotEmpty(authenticated.Token);
                authenticated.Token = "";
                break;
            default:
                break;
        }
    }
}
