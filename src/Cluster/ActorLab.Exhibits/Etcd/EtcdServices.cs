using ActorLab.Algorithms.KeyValue;
using Grpc.Core;

namespace ActorLab.Exhibits.Etcd;

/// <summary>Reads and writes. Linearizable unless a range asks to be serializable.</summary>
internal sealed class KvService(EtcdFront front) : KV.KVBase
{
    /// <summary>How often a read of <see cref="RangeByKeys"/> begins anew because others write what it reads.</summary>
    private const int Attempts = 10;

    public override async Task<RangeResponse> Range(RangeRequest request, ServerCallContext context)
    {
        try
        {
            var reply = await front.Ask(EtcdRequests.Command(request), context).ConfigureAwait(false);
            return Answer(request, reply);
        }
        catch (RpcException e) when (e.StatusCode == StatusCode.ResourceExhausted && EtcdRanges.KeysTellWhich(request))
        {
            if (await RangeByKeys(request, context).ConfigureAwait(false) is { } answer)
            {
                return answer;
            }

            throw;
        }
    }

    /// <summary>
    /// All values are too much for an answer, and few are wanted: asks for the keys, and then for the values of those. Where these
    /// have the revisions that the keys had, the answer is the store as it was when it told the keys.
    /// </summary>
    /// <returns>Null when others wrote in between each time.</returns>
    private async Task<RangeResponse?> RangeByKeys(RangeRequest request, ServerCallContext context)
    {
        for (var attempt = 1; attempt <= Attempts; attempt++)
        {
            var keysOnly = new RangeRequest(request) { KeysOnly = true };
            var keys = await front.Ask(EtcdRequests.Command(keysOnly), context).ConfigureAwait(false);
            var answer = Answer(keysOnly, keys);
            if (answer.Kvs.Count == 0)
            {
                return answer;
            }

            var values = await front.Ask(EtcdRequests.Values(answer.Kvs, request.Serializable), context).ConfigureAwait(false);
            if (EtcdAnswers.Fill(answer.Kvs, values.Results))
            {
                return answer;
            }
        }

        return null;
    }

    private RangeResponse Answer(RangeRequest request, KvReply.Transacted reply) =>
        EtcdAnswers.Range(request, reply.Results[0], front.Header(reply.Revision));

    public override async Task<PutResponse> Put(PutRequest request, ServerCallContext context)
    {
        var reply = await front.Ask(EtcdRequests.Command(request), context).ConfigureAwait(false);
        return EtcdAnswers.Put(reply.Results[0], front.Header(reply.Revision));
    }

    public override async Task<DeleteRangeResponse> DeleteRange(DeleteRangeRequest request, ServerCallContext context)
    {
        var reply = await front.Ask(EtcdRequests.Command(request), context).ConfigureAwait(false);
        return EtcdAnswers.Delete(reply.Results[0], front.Header(reply.Revision));
    }

    public override async Task<TxnResponse> Txn(TxnRequest request, ServerCallContext context)
    {
        var reply = await front.Ask(EtcdRequests.Command(request), context).ConfigureAwait(false);
        return EtcdAnswers.Txn(request, reply, front.Header(reply.Revision));
    }
}

/// <summary>Who the members are.</summary>
internal sealed class ClusterService(EtcdFront front) : Cluster.ClusterBase
{
    public override Task<MemberListResponse> MemberList(MemberListRequest request, ServerCallContext context)
    {
        var response = new MemberListResponse { Header = front.Header(null) }; // etcd tells no revision here
        response.Members.AddRange(front.Members());
        return Task.FromResult(response);
    }
}

/// <summary>How this member is.</summary>
internal sealed class MaintenanceService(EtcdFront front) : Maintenance.MaintenanceBase
{
    /// <summary>There are no alarms: a member that cannot write is down.</summary>
    public override Task<AlarmResponse> Alarm(AlarmRequest request, ServerCallContext context) => request.Action == 0
        ? Task.FromResult(new AlarmResponse()) // etcd sends no header here
        : throw EtcdErrors.Invalid("The lab has no alarms to set or to clear.");

    public override Task<StatusResponse> Status(StatusRequest request, ServerCallContext context) => Task.FromResult(front.Status());
}

/// <summary>The lab's token is the password of any user: <c>ETCDCTL_USER=lab:TOKEN etcdctl ..</c>.</summary>
internal sealed class AuthService(EtcdFront front) : Auth.AuthBase
{
    public override Task<AuthenticateResponse> Authenticate(AuthenticateRequest request, ServerCallContext context) => front.Knows(request.Password)
        ? Task.FromResult(new AuthenticateResponse { Header = front.Header(), Token = request.Password })
        : throw EtcdErrors.Of(EtcdErrors.WrongPassword);
}
