using ActorLab.Core;

namespace ActorLab.Algorithms.Web;

/// <summary>Wrong balancers.</summary>
internal static class WebMutants
{
    public static Seq<Mutant> All { get; } =
    [
        Of((nodes, timeout) => new RetriesAnywhere(nodes, timeout), "A retry goes to a server that is known to be up.", WebScenario.OneRetryAtMost),
        Of((nodes, timeout) => new MixesUpResponses(nodes, timeout), "A response is matched with its request.", WebScenario.AnswersAreRight),
        Of((nodes, timeout) => new NeverRetries(nodes, timeout), "A request without a response is retried.", WebScenario.EveryRequestIsAnswered) with { Check = null },
    ];

    private static Mutant Of<T>(Func<Set<NodeId>, TimeSpan, T> balancer, string givesUp, string breaks)
        where T : Balancer => Mutant.Of<T>(WebScenario.Family, givesUp, [breaks], given => WebScenario.With(given, balancer)) with
        {
            Simulate = new("timeout=100", new FaultOptions { Loss = 0.2 }, users: 2),
        };

    private sealed class RetriesAnywhere(Set<NodeId> nodes, TimeSpan timeout) : Balancer(nodes, timeout)
    {
        protected override NodeId RetryAt(BalancerState state, NodeId self) => NextOf(state);
    }

    private sealed class MixesUpResponses(Set<NodeId> nodes, TimeSpan timeout) : Balancer(nodes, timeout)
    {
        protected override Forwarded? Match(BalancerState state, WebMessage.Response response) => state.Open.Values.FirstOrDefault();
    }

    private sealed class NeverRetries(Set<NodeId> nodes, TimeSpan timeout) : Balancer(nodes, timeout)
    {
        public override BalancerState Expire(BalancerState state, Timer timer, Turn<WebMessage> turn) => state;
    }
}
