using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>The commands for the operations that a scenario declares.</summary>
internal sealed class OperationCommands(
    NodeSurvey survey, ScenarioBoard board, OperationSender sender, FrontDoor front, OperationDiagram diagram)
{
    /// <summary>A role cannot be told to take an operation back.</summary>
    private const string GoesOn = "The operation goes on in the lab until it ends, and may still take effect.";

    public Command For(LabScenario scenario, OperationKind kind) => kind.AskedOfAll is { } said
        ? new(kind.Name, Sentence(kind.Summary))
        {
            Parameters = [.. kind.Parameters.Select(OperationSyntax.ParameterOf)],
            Example = OperationSyntax.ExampleOf(scenario.Name, kind),
            GoesOn = GoesOn,
            Handler = (c, stopped) => AskAll(scenario, kind, said, c, stopped),
        }
        : new(kind.Name, Sentence(kind.Summary))
        {
            Parameters =
            [
                .. kind.Parameters.Select(OperationSyntax.ParameterOf),
                Parameter.Node("node", kind.IsBalanced
                    ? "the node to ask; the next in turn when left out"
                    : "the node to ask; the leader, or else the first that takes it, when left out").AsSwitch(),
                Parameter.Duration("timeout", "how long to wait for an answer").AsSwitch()
                    .Between(OperationsApi.LeastLimit, OperationsApi.MostLimit).Or(kind.Limit ?? KvRequest.DefaultLimit),
            ],
            Example = OperationSyntax.ExampleOf(scenario.Name, kind),
            GoesOn = GoesOn,
            MayWaitForOthers = kind.WaitsFor is not null,
            Handler = kind.IsDrawn
                ? (c, stopped) => diagram.After(() => Operate(scenario, kind, c, stopped), scenario, kind, c, stopped)
                : (c, stopped) => Operate(scenario, kind, c, stopped),
        };

    private static string Sentence(string phrase) => $"{char.ToUpperInvariant(phrase[0])}{phrase[1..].TrimEnd('.')}.";

    private async Task AskAll(
        LabScenario scenario, OperationKind kind, Func<Map<string, string>, string> said, CommandContext c, CancellationToken stopped)
    {
        var arguments = OperationSyntax.Arguments(kind, c);
        var operation = new UserOperation(scenario, kind, arguments);
        var hosts = TargetsOf(scenario, kind, arguments);
        if (hosts.Count == 0)
        {
            throw new CommandFailed($"No node with a {kind.Role} is running: node start starts one.");
        }

        var answers = await Task.WhenAll(hosts.Select(One)).ConfigureAwait(false);
        foreach (var (node, sentence) in answers.Where(answer => answer.Sentence is not null))
        {
            c.Line($"{node}: {sentence}", Tone.Warn);
        }

        if (answers.Any(answer => answer.Sentence is not null))
        {
            throw new CommandFailed("Not all nodes accepted it.");
        }

        c.Line($"{string.Join(", ", hosts)}: {said(arguments.ToMap(pair => pair.Key, pair => pair.Value))}");

        async Task<(string Node, string? Sentence)> One(string node)
        {
            try
            {
                var (_, status, body) = await sender.Ask(operation, node, kind.Limit ?? KvRequest.DefaultLimit, stopped)
                    .ConfigureAwait(false);
                return (node, status == NodeAnswer.Done ? null : NodeClient.SentenceOf(body) ?? $"it answered {status}");
            }
            catch (Exception e) when (e is NodeSilent or CommandFailed)
            {
                return (node, e.Message);
            }
        }
    }

    private List<string> TargetsOf(LabScenario scenario, OperationKind kind, Dictionary<string, string> arguments)
    {
        var hosts = board.HostsOf(scenario.Name, kind.Role);
        try
        {
            return kind.Targets?.Invoke(arguments.ToMap(pair => pair.Key, pair => pair.Value)) is { } named
                ? [.. named.Select(node => hosts.Contains(node.Name)
                    ? survey.Asked(node.Name)
                    : throw new BadInput($"{scenario.Name} has no {kind.Role} on {node}: choose from {string.Join(", ", hosts)}."))]
                : [.. hosts.Intersect(survey.Running)];
        }
        catch (FormatException e)
        {
            throw new BadInput(e.Message);
        }
    }

    private async Task Operate(LabScenario scenario, OperationKind kind, CommandContext c, CancellationToken stopped)
    {
        var arguments = OperationSyntax.Arguments(kind, c);
        var limit = c.Duration("timeout");
        var operation = new UserOperation(scenario, kind, arguments) { Waiting = c.Progress };
        var answering = kind.IsBalanced ? front.Ask(scenario, kind, arguments, c.NodeOrNull("node"), limit, stopped)
            : c.NodeOrNull("node") is { } named ? sender.Ask(operation, survey.Asked(named), limit, stopped)
            : sender.AskLeader(operation, limit, stopped);
        await sender.ExplainWait(operation, answering, stopped).ConfigureAwait(false);
        var (node, status, body) = await answering.ConfigureAwait(false);
        var sentence = NodeClient.SentenceOf(body);
        AnswerText.Show(c, scenario, kind, node, status, body, sentence);
    }
}
