using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using Google.Protobuf;

namespace ActorLab.Exhibits.Etcd;

/// <summary>Tells results of the lab's store in the words of etcd's API.</summary>
internal static class EtcdAnswers
{
    /// <exception cref="Grpc.Core.RpcException">Another revision was asked for than the newest.</exception>
    public static RangeResponse Range(RangeRequest request, KvResult result, ResponseHeader header)
    {
        EtcdRanges.RequireRevision(request, header.Revision);
        var items = (KvResult.Items)result;
        var (found, more) = EtcdRanges.Arrange(request, items);
        var response = new RangeResponse { Header = header, Count = items.Count, More = more };
        response.Kvs.AddRange(found.Select(item => KeyValue(request.KeysOnly ? item with { Value = "" } : item)));
        return response;
    }

    /// <summary>Puts in the values of keys that came without, as <see cref="EtcdRequests.Values"/> has read them.</summary>
    /// <returns>False when a key was written or removed since.</returns>
    public static bool Fill(IReadOnlyList<KeyValue> keys, Seq<KvResult> values)
    {
        for (var i = 0; i < keys.Count; i++)
        {
            var found = ((KvResult.Items)values[i]).Found;
            if (found.Count == 0 || EtcdRevisions.FromStore(found[0].Modified) != keys[i].ModRevision)
            {
                return false;
            }

            keys[i].Value = ByteString.CopyFromUtf8(found[0].Value);
        }

        return true;
    }

    public static PutResponse Put(KvResult result, ResponseHeader header) =>
        new() { Header = header, PrevKv = ((KvResult.Written)result).Previous is { } previous ? KeyValue(previous) : null };

    public static DeleteRangeResponse Delete(KvResult result, ResponseHeader header)
    {
        var removed = (KvResult.Removed)result;
        var response = new DeleteRangeResponse { Header = header, Deleted = removed.Count };
        response.PrevKvs.AddRange(removed.Previous.Select(KeyValue));
        return response;
    }

    /// <summary>
    /// A transaction makes one revision, which its header tells. Each of its steps tells the one that it saw or made: the former until
    /// something changed.
    /// </summary>
    public static TxnResponse Txn(TxnRequest request, KvReply.Transacted reply, ResponseHeader header)
    {
        var changed = false;
        return Txn(request, reply.Held, reply.Results, header, header.Revision - (reply.Results.Any(Changes) ? 1 : 0), ref changed);
    }

    private static TxnResponse Txn(
        TxnRequest request, bool held, Seq<KvResult> results, ResponseHeader header, long before, ref bool changed)
    {
        var response = new TxnResponse { Header = header, Succeeded = held };
        var steps = held ? request.Success : request.Failure;
        for (var i = 0; i < steps.Count; i++)
        {
            response.Responses.Add(Step(steps[i], results[i], before, ref changed));
        }

        return response;
    }

    private static ResponseOp Step(RequestOp step, KvResult result, long before, ref bool changed)
    {
        if (result is KvResult.Nested nested)
        {
            return new ResponseOp { ResponseTxn = Txn(step.RequestTxn, nested.Held, nested.Results, new ResponseHeader(), before, ref changed) };
        }

        changed = changed || Changes(result);
        var header = new ResponseHeader { Revision = changed ? before + 1 : before };
        return result switch
        {
            KvResult.Items => new ResponseOp { ResponseRange = Range(step.RequestRange, result, header) },
            KvResult.Written => new ResponseOp { ResponsePut = Put(result, header) },
            _ => new ResponseOp { ResponseDeleteRange = Delete(result, header) },
        };
    }

    private static bool Changes(KvResult result) => result switch
    {
        KvResult.Written => true,
        KvResult.Removed removed => removed.Count > 0,
        KvResult.Nested nested => nested.Results.Any(Changes),
        _ => false,
    };

    private static KeyValue KeyValue(KvItem item) => new()
    {
        Key = ByteString.CopyFromUtf8(item.Key),
        Value = ByteString.CopyFromUtf8(item.Value),
        CreateRevision = EtcdRevisions.FromStore(item.Created),
        ModRevision = EtcdRevisions.FromStore(item.Modified),
        Version = item.Writes,
    };
}
