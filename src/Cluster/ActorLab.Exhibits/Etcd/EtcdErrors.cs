using Grpc.Core;

namespace ActorLab.Exhibits.Etcd;

/// <summary>
/// Refusals with etcd's own codes and words: its clients know an error by its text (rpctypes/error.go). What etcd would not refuse
/// has a sentence of the lab's.
/// </summary>
internal static class EtcdErrors
{
    public static readonly Status EmptyKey = new(StatusCode.InvalidArgument, "etcdserver: key is not provided");
    public static readonly Status KeyNotFound = new(StatusCode.InvalidArgument, "etcdserver: key not found");
    public static readonly Status ValueProvided = new(StatusCode.InvalidArgument, "etcdserver: value is provided");
    public static readonly Status LeaseProvided = new(StatusCode.InvalidArgument, "etcdserver: lease is provided");
    public static readonly Status LeaseNotFound = new(StatusCode.NotFound, "etcdserver: requested lease not found");
    public static readonly Status InvalidSort = new(StatusCode.InvalidArgument, "etcdserver: invalid sort option");
    public static readonly Status TooManySteps = new(StatusCode.InvalidArgument, "etcdserver: too many operations in txn request");
    public static readonly Status DuplicateKey = new(StatusCode.InvalidArgument, "etcdserver: duplicate key given in txn request");
    public static readonly Status Compacted = new(StatusCode.OutOfRange, "etcdserver: mvcc: required revision has been compacted");
    public static readonly Status FutureRevision = new(StatusCode.OutOfRange, "etcdserver: mvcc: required revision is a future revision");
    public static readonly Status WrongPassword = new(StatusCode.InvalidArgument, "etcdserver: authentication failed, invalid user ID or password");

    /// <summary>Among the errors of a status, not a call's.</summary>
    public const string NoLeader = "etcdserver: no leader";

    /// <summary>A broken connection ends with the same code; these words tell that the server itself refused.</summary>
    private const string NoEffect = "This had no effect.";

    public static RpcException Of(Status status) => new(status);

    public static RpcException Invalid(string sentence) => new(new Status(StatusCode.InvalidArgument, sentence));

    /// <summary>The call surely changed nothing.</summary>
    /// <param name="reason">Why, as a sentence.</param>
    /// <param name="isWrite">Whether it would have changed something.</param>
    public static RpcException Unavailable(string reason, bool isWrite = false) => new(new Status(
        StatusCode.Unavailable, isWrite && !reason.Contains(NoEffect, StringComparison.Ordinal) ? $"{reason} {NoEffect}" : reason));
}
