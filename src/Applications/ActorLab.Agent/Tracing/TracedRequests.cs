using System.Diagnostics;
using System.Reflection;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Follows the HTTP and gRPC requests of one process, and so the retries that a library makes within one call.</summary>
/// <param name="log">Gets the requests.</param>
/// <param name="isUsers">Whether an assembly is of the user's own projects, or the description.</param>
internal sealed class TracedRequests(ActLog log, Func<Assembly, bool> isUsers)
{
    private readonly World _world = World.Current;
    private readonly List<(HttpRequestMessage Request, Act Act)> _sent = [];
    private Act? _causeBefore;

    public void Sends(HttpRequestMessage request)
    {
        _causeBefore = _world.Cause;
        var text = ValueText.Of(request);
        var earlier = EarlierTry(request, text);
        var cause = earlier?.Cause ?? _world.Cause;
        var line = Caller.LinesIn(new StackTrace(fNeedFileInfo: true), isUsers).FirstOrDefault();
        var isOfCall = cause is { Kind: ActKind.Call, Call: { IsRequest: false, Took: null } };
        if (isOfCall || (cause is not null && line is not null) || earlier is not null)
        {
            var act = new Act(ActKind.Call, text, cause)
            {
                Actor = isOfCall ? cause!.Actor : "",
                Method = isOfCall ? cause!.Method : "",
                Source = isOfCall ? cause!.Source : line ?? earlier?.Source,
                Call = new([]) { IsRequest = true, IsRetry = earlier is not null },
            };
            RecentItems.Keep(_sent, (request, _world.Cause = log.Add(act)));
        }
    }

    public void HasSent(HttpRequestMessage request, Task<HttpResponseMessage> answer)
    {
        if (_sent is [.., var (last, act)] && last == request && _world.Cause == act)
        {
            act.Call!.End = () => ValueText.EndOf(answer, result => ValueText.Of((HttpResponseMessage)result!));
            _world.Cause = _causeBefore;
        }
    }

    /// <summary>
    /// A retry follows a fault, which has no cause, so it is known by its looks. Most libraries send the same object again. For the others,
    /// it is a request like an earlier one whose call is still awaited, unless a new call has just begun.
    /// </summary>
    private Act? EarlierTry(HttpRequestMessage request, string text)
    {
        var isOfNewCall = _world.Cause is { Kind: ActKind.Call, Call: { IsRequest: false, Took: null } } call
            && !_sent.Exists(one => one.Act.Cause == call);
        return _sent.FindLast(one => one.Request == request).Act
            ?? (isOfNewCall ? null : _sent.FindLast(one => one.Act.Text == text && IsAwaited(one.Act.Cause)).Act);

        static bool IsAwaited(Act? call) => call is { Kind: ActKind.Call, Call.End: { } end } && end() is CallOutcome.Open;
    }
}
