using System.Text.Json.Nodes;
using ActorLab.Console;
using Akka.Actor;
using Akka.DistributedData;
using AkkaCluster = Akka.Cluster.Cluster;

namespace ActorLab.Cluster.Crdt;

/// <summary>Akka's replicator on one node, as its users see it.</summary>
/// <param name="system">Of the node.</param>
/// <param name="start">
/// Of the scenario, see <see cref="ScenarioPlan.Start"/>: each begins with nothing, also where a node that has yet to hear of it gossips
/// what an earlier one held.
/// </param>
/// <param name="nodes">How many the lab has: each has a replica, or will have one.</param>
public sealed class CrdtStore(ActorSystem system, int start, int nodes)
{
    /// <summary>Beyond the time-out of the replicator, which answers by then.</summary>
    public static readonly TimeSpan Slack = TimeSpan.FromSeconds(1);

    private const int Attempts = 5;

    private readonly IActorRef _replicator = CrdtReplicator.Of(system).Running;
    private readonly AkkaCluster _cluster = AkkaCluster.Get(system);

    /// <exception cref="FormatException">The call makes no sense; a sentence.</exception>
    public async Task<CrdtAnswer> Update(string type, string name, CrdtCall call)
    {
        var shared = SharedType.Find(type);
        shared.Try(call);
        var consistency = Consistency.Parse(call.Consistency, call.Timeout, nodes);
        var id = IdOf(type, name);
        var answer = await Repeated(
            shared.Update(_replicator, _cluster.SelfUniqueAddress, id, call, consistency),
            rest => shared.Resend(_replicator, id, rest),
            consistency).ConfigureAwait(false);
        var (value, remark) = await Local(shared, name).ConfigureAwait(false);
        return answer switch
        {
            UpdateSuccess => new CrdtAnswer(true, value, remark),
            ModifyFailure { Cause: DataFull full } => new CrdtAnswer(false, value, full.Message) { IsRefused = true },
            ModifyFailure failure => new CrdtAnswer(false, value, $"It did not take effect: {failure.Cause.Message}"),
            AskTimeoutException => new CrdtAnswer(
                false, value, "The replicator of this node did not answer. It is unknown whether this took effect."),
            _ => new CrdtAnswer(
                false, value,
                $"{Missed(consistency, "confirm it")} This replica has it all "
                + "the same, and it may merge into the others later: nothing takes it back."),
        };
    }

    /// <exception cref="FormatException">The consistency makes no sense; a sentence.</exception>
    public async Task<CrdtAnswer> Read(string type, string name, string? from, string? timeout)
    {
        var shared = SharedType.Find(type);
        var consistency = Consistency.Parse(from, timeout, nodes);
        Task<object> Ask(Consistency within) => shared.Read(_replicator, IdOf(type, name), within);
        var answer = await Repeated(Ask(consistency), Ask, consistency).ConfigureAwait(false);
        return answer is GetSuccess or NotFound
            ? new CrdtAnswer(true, shared.Shown(answer), Remark(answer))
            : new CrdtAnswer(
                false, (await Local(shared, name).ConfigureAwait(false)).Value,
                $"{Missed(consistency, "answer")} read=local shows what this replica has.");
    }

    /// <summary>The values that this replica has, in order.</summary>
    public async Task<IEnumerable<(string Type, string Name)>> Names()
    {
        var ids = await Limited(_replicator.Ask(Dsl.GetKeyIds, Slack)).ConfigureAwait(false) as GetKeysIdsResult;
        return (ids?.Keys ?? Enumerable.Empty<string>()).Where(id => id.StartsWith($"crdt/{start}/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal).Select(id => id.Split('/', 4)).Select(parts => (parts[2], parts[3]));
    }

    private async Task<(JsonNode? Value, string Remark)> Local(SharedType type, string name)
    {
        var answer = await Limited(type.Read(_replicator, IdOf(type.Name, name), Consistency.Parse(null, null, nodes))).ConfigureAwait(false);
        return (type.Shown(answer), Remark(answer));
    }

    /// <summary>Updates on both sides of a cut may make more of it than any of them could.</summary>
    private static string Remark(object answer) => answer is GetSuccess { Data: { } data } && DataWeight.Of(data) > DataWeight.Max
        ? $"This has outgrown the {DataWeight.Max / 1_000_000} MB that are sure to fit in a message: a restarted node may not get it. Remove some of it."
        : "";

    public string IdOf(string type, string name) => $"crdt/{start}/{type}/{SharedType.NameOf(name)}";

    /// <summary>Who did not do it, and why; a sentence.</summary>
    private string Missed(Consistency consistency, string what)
    {
        var whose = consistency.Text switch
        {
            "majority" => $"A majority of {nodes} replicas",
            "all" => $"All of {nodes} replicas",
            "local" => "The replica",
            _ => $"{consistency.Text} of {nodes} replicas",
        };
        var members = _cluster.State.Members.Where(member => member.Status is Akka.Cluster.MemberStatus.Up or Akka.Cluster.MemberStatus.WeaklyUp).ToList();
        return members.Count >= consistency.Replicas ? $"{whose} did not {what} within {Durations.Format(consistency.Timeout)}."
            : members.Any(member => member.UniqueAddress == _cluster.SelfUniqueAddress)
                ? $"{whose} did not {what}: the Akka cluster, in which replicas find each other, has {members.Count} of them now."
            : $"{whose} did not {what}: this node is not in the Akka cluster now, and replicas find each other only there.";
    }

    /// <summary>
    /// Akka mostly asks a replica only once, so one lost message could fail a call however long its time-out. This asks again after
    /// each fifth of that time. Earlier attempts stay open, because their answers may only be slow.
    /// </summary>
    /// <returns>The first success, or else what the first attempt says.</returns>
    private static async Task<object> Repeated(Task<object> asked, Func<Consistency, Task<object>> askAgain, Consistency consistency)
    {
        var (first, period) = (Limited(asked), consistency.Timeout / Attempts);
        var success = new TaskCompletionSource<object>(TaskCreationOptions.RunContinuationsAsynchronously);
        var answer = Task.WhenAny(first, success.Task).Unwrap();
        for (var left = Attempts - 1; left > 0 && consistency.Replicas > 1; left--)
        {
            await ((Task)answer).WaitAsync(period).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (answer.IsCompleted)
            {
                break;
            }

            _ = Attempt(consistency with { Timeout = period * left });
        }

        return await answer.ConfigureAwait(false);

        async Task Attempt(Consistency rest)
        {
            if (await Limited(askAgain(rest)).ConfigureAwait(false) is (UpdateSuccess or GetSuccess or NotFound) and var done)
            {
                success.TrySetResult(done);
            }
        }
    }

    /// <summary>A replicator that starts or stops may leave a question without an answer.</summary>
    private static async Task<object> Limited(Task<object> asked)
    {
        try
        {
            return await asked.ConfigureAwait(false);
        }
        catch (AskTimeoutException e)
        {
            return e;
        }
    }
}
