using Akka.Actor;
using Akka.Persistence;

namespace ActorLab.Agent;

/// <summary>
/// Answers the query plug-ins of SQL Server and its relatives, MongoDB, Redis and Azure. Each asks its journal with message types of its
/// own, but they all have the same names and fields. So a request is read by name, and its reply is a type from the same namespace.
/// </summary>
/// <param name="events">The journal's events.</param>
/// <param name="adapt">Applies its event adapters.</param>
internal sealed class JournalQueries(EventTable events, Func<IPersistentRepresentation, IEnumerable<IPersistentRepresentation>> adapt)
{
    private static readonly TimeSpan PollEvery = TimeSpan.FromSeconds(1);

    private readonly Dictionary<IActorRef, CancellationTokenSource> _followers = [];

    /// <returns>False if the message is not for a journal.</returns>
    public bool Answer(object message, IActorContext context)
    {
        var request = new Request(message);
        switch (message.GetType().Name)
        {
            case "ReplayTaggedMessages":
                _ = request.Finish(ReplayTagged(request), failure => new ReplayMessagesFailure(failure));
                return true;
            case "ReplayAllEvents":
                _ = request.Finish(ReplayAll(request), failure => request.Reply("EventReplayFailure", failure));
                return true;
            case "SelectCurrentPersistenceIds":
                _ = request.Finish(ListIds(request), failure => new Status.Failure(failure));
                return true;
            case "SubscribeAllPersistenceIds":
                var stop = _followers[context.Watch(context.Sender)] = new CancellationTokenSource();
                _ = FollowIds(request, context.Sender, stop.Token);
                return true;
            case "SubscribePersistenceId" or "SubscribeTag" or "SubscribeNewEvents":
                return true; // these subscribers also poll, for the events of other nodes
            case nameof(Terminated) when message is Terminated gone && _followers.Remove(gone.ActorRef, out var following):
                following.Cancel();
                return true;
            case var name when message is IJournalRequest:
                Refuse(name);
                return true;
            default:
                return false;
        }
    }

    private static object Refuse(string what)
    {
        AgentEvent.Refuse($"Its query plug-in uses {what} in a way that the lab's journal does not know: {LabStores.UseOwn}.");
        return what;
    }

    private async Task<object> ReplayTagged(Request request)
    {
        const string azuresEnd = "ReplayTaggedMessageSuccess";
        var tag = request.Get<string>("Tag");
        var (last, isAll) = await Replay(request, tag, (one, offset) => request.Reply("ReplayedTaggedMessage", one, tag, offset))
            .ConfigureAwait(false);
        return request.TypeOf(azuresEnd) is null ? new RecoverySuccess(last) : request.Reply(azuresEnd, isAll);
    }

    private async Task<object> ReplayAll(Request request)
    {
        var (last, _) = await Replay(request, null, (one, offset) => request.Reply("ReplayedEvent", one, offset)).ConfigureAwait(false);
        return request.Reply("EventReplaySuccess", last);
    }

    private async Task<(long Last, bool IsAll)> Replay(Request request, string? tag, Func<IPersistentRepresentation, long, object> wrap)
    {
        var after = request.Get<long>("FromOffset");
        var (found, last) = await events.Between(tag, after, request.Get<long>("ToOffset"), request.Get<long>("Max")).ConfigureAwait(false);
        foreach (var (offset, stored) in found)
        {
            foreach (var one in adapt(stored))
            {
                request.Tell(wrap(one, offset));
            }
        }

        return (last, found.Count == 0 || found[^1].Offset == last);
    }

    private async Task<object> ListIds(Request request)
    {
        var after = request.Get<long>("Offset");
        var ids = await events.Ids(after).ConfigureAwait(false);
        return request.Reply("CurrentPersistenceIds", ids.Select(one => one.Id), ids.Select(one => one.Last).Append(after).Max());
    }

    private async Task FollowIds(Request request, IActorRef follower, CancellationToken stopped)
    {
        var known = (await events.Ids(0).ConfigureAwait(false)).Select(one => one.Id).ToHashSet();
        follower.Tell(request.Reply("CurrentPersistenceIds", known.ToList()), ActorRefs.NoSender);
        while (true)
        {
            await Task.Delay(PollEvery, stopped).ConfigureAwait(false);
            foreach (var (id, _) in await events.Ids(0).ConfigureAwait(false))
            {
                if (known.Add(id))
                {
                    follower.Tell(request.Reply("PersistenceIdAdded", id), ActorRefs.NoSender);
                }
            }
        }
    }

    private sealed class Request(object message)
    {
        private readonly Type _type = message.GetType();

        public T Get<T>(string name) =>
            (_type.GetField(name)?.GetValue(message) ?? _type.GetProperty(name)?.GetValue(message)) is T value
                ? value
                : (T)Refuse(_type.Name);

        public Type? TypeOf(string name) => _type.Assembly.GetType(_type.FullName![..^_type.Name.Length] + name);

        public object Reply(string name, params object[] fields) =>
            TypeOf(name)?.GetConstructor(Type.GetTypeArray(fields))?.Invoke(fields) ?? Refuse(name);

        public void Tell(object reply) => Get<IActorRef>("ReplyTo").Tell(reply, ActorRefs.NoSender);

        public async Task Finish(Task<object> last, Func<Exception, object> failed)
        {
            try
            {
                Tell(await last.ConfigureAwait(false));
            }
            catch (Exception e)
            {
                Tell(failed(e));
            }
        }
    }
}
