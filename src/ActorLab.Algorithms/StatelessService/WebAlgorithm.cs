using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Web;

/// <summary>A stateless service behind a balancer.</summary>
public static class WebAlgorithm
{
    public static Algorithm Value { get; } = new(WebScenario.Name, WebScenario.Family.Summary)
    {
        Aliases = ["stateless-service"],
        Families = [WebScenario.Family],
        Lessons = Lesson.Embedded(typeof(WebAlgorithm), "stateless-service"),
        Mutants = WebMutants.All,
        OnCluster = [Form],
    };

    private static ClusterForm Form => new(WebScenario.Name, WebScenario.Family.Summary, Build)
    {
        FirstCommand = "web factor 360",
        IsDurable = false,
        Parameters = [WebScenario.Timeout],
        Operations = [WebScenario.FactorKind],
        Inspectors = Map.Of<string, Inspector>((Balancer.RoleName, state => Inspect((BalancerState)state)), (WebServer.RoleName, _ => [])),
        Reads = _ => true,
        Answer = reply => Answer((WebReply)reply),
        Live = new LiveForm
        {
            Legend = "The servers have no state to show. Each node's balancer avoids the servers that did not answer, until they pass a health check.",
            Describe = value => value is Factor factor ? $"factor {factor.Number}" : $"{value}",
            Caption = state => state is BalancerState ? null : "server",
            Rate = 10,
            Explain = (property, world) => property == WebScenario.AnswersAreRight ? world.Observed(WebScenario.WrongAnswer) : null,
            Mutants =
            [
                new(WebMutants.All.Single(mutant => mutant.Name == "mixes-up-responses"), nodes => $"nodes={nodes} timeout=2000",
                    new LinkRule.Delay { By = TimeSpan.FromMilliseconds(600) }),
            ],
        },
    };

    private static Scenario Build(ScenarioRequest request)
    {
        var (nodes, millis) = (request.Nodes.ToSet(), request.Parameters.FindOr(WebScenario.Timeout.Name, WebScenario.Timeout.Default));
        return WebScenario.Of(nodes, new Balancer(nodes, TimeSpan.FromMilliseconds(millis)));
    }

    private static OperationAnswer Answer(WebReply reply) => OperationAnswer.Ok(new JsonObject
    {
        ["reply"] = $"{reply}",
        ["factors"] = new JsonArray([.. reply.Factors.Select(factor => (JsonNode)factor)]),
        ["request"] = reply.Id,
        ["server"] = reply.Server.Name,
        ["retries"] = reply.Retries,
    });

    private static Seq<Fact> Inspect(BalancerState state) =>
        [new("last server", state.Last.Name), new("avoids", state.Silent.IsEmpty ? "none" : string.Join(", ", state.Silent)), new("open requests", state.Open.Count)];
}
