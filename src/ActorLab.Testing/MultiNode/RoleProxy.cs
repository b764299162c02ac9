using ActorLab.Cluster;
using ActorLab.Core;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>Submits each message as a user's operation to a role, and tells the sender how it ended.</summary>
internal sealed class RoleProxy(Func<object, Task<OperationResult>> submit) : UntypedActor
{
    public static Props For(SpecNode node, string role, ClusterForm? form, TimeSpan limit)
    {
        var hosted = node.Hosted;
        var known = string.Join(", ", hosted.Roles.Select(own => own.Address.Role).DefaultIfEmpty("none"));
        var address = hosted.Role(role)?.Address ?? throw new SpecFailure($"{node} has no role '{role}'. It has: {known}.");
        var messageFor = form?.Invoke ?? hosted.Scenario.RoleAt(address).MessageFor;
        Func<object, Task<OperationResult>> submit = command =>
            hosted.Operations.SubmitAsync(role, number => messageFor(new OperationRequest(role, number, command, limit)), limit);
        return Props.Create(() => new RoleProxy(submit));
    }

    protected override void OnReceive(object message) => submit(message).PipeTo(Sender, Self, ReplyOf);

    private static object ReplyOf(OperationResult result) => result.Outcome switch
    {
        Outcome.Ok => result.Reply ?? Akka.Done.Instance,
        Outcome.Failed => new Status.Failure(new InvalidOperationException(result.Reason)),
        _ => new Status.Failure(new TimeoutException(result.Reason)),
    };
}
