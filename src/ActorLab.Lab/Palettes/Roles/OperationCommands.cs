using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The commands for the operations that a scenario declares.</summary>
internal sealed class OperationCommands(
    NodeSurvey survey, ScenarioBoard board, OperationSender sender, FrontDoor front, OperationDiagram diagram)
{
    /// <summary>A role cannot be told to take an operation back.</summary>
    private const string GoesOn = "The operation goes on in the lab until it ends, and may still take effect.";

    public Command For(LabScenario scenario, OperationKind kind) => FormSyntax.Operation(scenario.Name, kind) with
    {
        GoesOn = GoesOn,
        MayWaitForOthers = kind is { AskedOfAll: null, WaitsFor: not null },
        Handler = (c, stopped) => kind switch
        {
            { AskedOfAll: { } said } => AskAll(scenario, kind, said, c, stopped),
            { IsDrawn: true } => diagram.After(() => Operate(scenario, kind, c, stopped), scenario, kind, c, stopped),
            _ => Operate(scenario, kind, c, stopped),
        },
    };

    private async Task AskAll(
        LabScenario scenario, OperationKind kind, Func<Map<string, string>, string> said, CommandContext c, CancellationToken stopped)
    {
        var arguments = OperationSyntax.Arguments(kind, c);
        var operation = new UserOperation(scenario, kind, arguments);
        var hosts = TargetsOf(scenario, kind, arguments, arguments.ContainsKey("node") ? null : c.TextOrNull("node"));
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
                var (_, status, body) = await sender.Ask(operation, node, FormSyntax.LimitOf(kind, c), stopped)
                    .ConfigureAwait(false);
                return (node, status == NodeAnswer.Done ? null : NodeClient.SentenceOf(body) ?? $"it answered {status}");
            }
            catch (Exception e) when (e is NodeSilent or CommandFailed)
            {
                return (node, e.Message);
            }
        }
    }

    private List<string> TargetsOf(LabScenario scenario, OperationKind kind, Dictionary<string, string> arguments, string? only)
    {
        var hosts = board.HostsOf(scenario.Name, kind.Role);
        try
        {
            var targets = only is null ? kind.Targets?.Invoke(arguments.ToMap(pair => pair.Key, pair => pair.Value)) : [new NodeId(only)];
            return targets is { } named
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
        var limit = FormSyntax.LimitOf(kind, c);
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
