using ActorLab.Simulation;

namespace ActorLab.Playground;

// The commands that a scenario's form declares. The form also prints their answers, as it does for real nodes.
internal sealed partial class SimulatedCommands
{
    /// <summary>A role is told the time limit of an operation, and its own sentence says more than that it was silent.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMilliseconds(100);

    private static Map<string, string> ArgumentsOf(OperationKind kind, CommandContext c) =>
        OperationSyntax.Arguments(kind, c).ToMap(pair => pair.Key, pair => pair.Value);

    /// <summary>The page suggests the first of them: the one that the form advises, or else an operation.</summary>
    private List<Command> FormCommands()
    {
        List<Command> commands =
        [
            .. Form.Operations.Select(kind => Waits(CommandOf(kind), (nodes, c, reply) => Operate(nodes, c, reply, kind))),
            AtOnce(FormSyntax.Status(Form.Name, Form.Status), ShowStatus),
            .. Form.Excerpts.Select(excerpt => AtOnce(FormSyntax.Read(Form, excerpt), (nodes, c) => Read(nodes, c, excerpt))),
            .. Form.Listings.Select(text => AtOnce(FaultSyntax.Reading($"{Form.Name} {text.Name}", text.Summary), (_, c) => text.Show(c))),
        ];
        if (Form.Leading is { Stand: not null } leading)
        {
            commands.Add(Waits(FormSyntax.Elect(Form, leading), Elect));
        }

        if (!Form.CrashMoments.IsEmpty)
        {
            commands.Add(AtOnce(FormSyntax.CrashAfter(Form), OrderCrash));
            commands.Add(Waits(FormSyntax.Recover(Form), Recover));
        }

        var advised = Form.FirstCommand.Split(' ').ElementAtOrDefault(1);
        return [.. commands.Where(command => command.Name == advised).Concat(commands).DistinctBy(command => command.Name)];
    }

    private Command CommandOf(OperationKind kind)
    {
        var command = FormSyntax.Operation(Form.Name, kind with { Parameters = [.. kind.Parameters.Select(WithSmallExample)] });
        return FormSyntax.WithNodeFirst(Form, kind, command);
    }

    /// <summary>An example for a cluster, such as <c>--times 100</c>, may take more steps than anybody would watch.</summary>
    private static OperationParameter WithSmallExample(OperationParameter parameter) =>
        parameter is { Optional: false, Range: (1, > 1), Example: ['-', '-', ..] }
            ? parameter with { Example = $"--{parameter.Name} 2" }
            : parameter;

    private void Operate(SimulatedNodes nodes, CommandContext c, Reply reply, OperationKind kind)
    {
        var arguments = ArgumentsOf(kind, c);
        var named = c.TextOrNull("node");
        if (kind.IsBalanced && named is not null && nodes.Running.All(role => role.Node.Id.Name != named))
        {
            // A lab's front door also sends the request again, to another node.
            arguments = arguments.Set(Balanced.Retry.Name, "true");
            named = null;
        }

        var roles = TargetsOf(nodes, kind, arguments, named);
        if (kind.OnlyReads?.Invoke(arguments) == true)
        {
            c.Line(kind.ValueIn!(SimulatedNodes.StateOf(roles[0])));
            return;
        }

        var limit = FormSyntax.LimitOf(kind, c);
        var operations = roles.ConvertAll(role => nodes.Submit(role, kind.Build(arguments), limit));
        var asked = string.Join(", ", roles.Select(role => role.Node.Id.Name));
        if (operations[0].IsOneWay)
        {
            c.Line($"{asked} has the request; a {kind.Role} sends no answer");
            return;
        }

        reply.Await(asked, nodes.Run.Now + limit + Grace, () => operations.TrueForAll(operation => operation.TryFinish()), () =>
        {
            var failed = operations.Find(operation => operation.Answer.Status != SimulatedOperation.Done);
            if (failed is null && kind.AskedOfAll is { } said)
            {
                c.Line($"{asked}: {said(arguments)}");
            }
            else if (failed is null && kind.ValueIn is { } valueIn)
            {
                c.Line(valueIn(SimulatedNodes.StateOf(roles[0])));
            }
            else
            {
                var shown = failed ?? operations[0];
                var body = SimulatedNodes.AsSent(shown.Answer.Body);
                AnswerText.Show(c, Form, kind, shown.Role.Node.Id.Name, shown.Answer.Status, body, body["error"]?.ToString());
            }
        });
    }

    private List<RoleSlot> TargetsOf(SimulatedNodes nodes, OperationKind kind, Map<string, string> arguments, string? named)
    {
        if (named is not null || kind.AskedOfAll is null)
        {
            return [nodes.Find(kind.Role, named)];
        }

        var asked = kind.Targets?.Invoke(arguments) ?? _ids;
        var roles = nodes.Running.Where(role => role.Address.Role == kind.Role && asked.Contains(role.Node.Id)).ToList();
        return roles.Count > 0 ? roles : throw new CommandFailed($"No {kind.Role} is running on {string.Join(", ", asked)}.");
    }

    private static void Read(SimulatedNodes nodes, CommandContext c, Excerpt excerpt)
    {
        var state = SimulatedNodes.StateOf(nodes.Find(excerpt.Role, c.Node("node")));
        excerpt.Show(c, c.Node("node"), SimulatedNodes.AsSent(excerpt.Read(state, c.IntegerOrNull("from"), (int)c.Integer("limit"))));
    }

    private void ShowLog(SimulatedNodes nodes, CommandContext c)
    {
        var request = c.TextOrNull("request");
        var lines = nodes.Log.Where(line => request is null || RequestNotes.IdIn(line.Text) == request).ToList();
        foreach (var (at, role, text) in lines)
        {
            LogSyntax.Show(c, at, role.Node.Name, "info", $"{Form.Name}/{role.Role}", text);
        }

        if (lines.Count == 0)
        {
            c.Line(LogSyntax.NoMatch, Tone.Dim);
        }
    }

    private void ShowStatus(SimulatedNodes nodes, CommandContext c)
    {
        if (Form.Status is { } status && nodes.Running.All(role => role.Address.Role != status.Roles[0] || !nodes.FactsOf(role).IsEmpty))
        {
            status.Show(c, nodes.Reports(status.Roles), nodes.Leader);
            return;
        }

        c.Table(["role", "says"], nodes.Running.Select(role => new Cell[]
        {
            Cell.Strong($"{role.Address}"),
            nodes.FactsOf(role) is { IsEmpty: false } facts
                ? string.Join(", ", facts.Where(fact => fact.Value is not null).Select(fact => $"{fact.Name} {fact.Value}"))
                : CardText(nodes.Scenario, role),
        }));
    }

    private string CardText(Scenario scenario, RoleSlot role)
    {
        var card = Staging.ActorOf(scenario.Illustration, Form.Live, role.Address.Role, SimulatedNodes.StateOf(role), tally: null);
        var parts = card.Fields.Select(field => $"{field.Name} {field.Text}".TrimStart()).Prepend(card.Status);
        return string.Join(", ", parts.OfType<string>().DefaultIfEmpty("running"));
    }

    private void Elect(SimulatedNodes nodes, CommandContext c, Reply reply)
    {
        var leading = Form.Leading!;
        var node = c.Node("node");
        var before = nodes.Leader;
        if (before?.Node == node)
        {
            c.Line(AnswerText.AlreadyLeads(node, before.Term));
            return;
        }

        if (before is not null && leading.WhyNot(node, nodes.Reports([leading.Role]), before.Node) is { } refusal)
        {
            throw new BadInput(refusal);
        }

        var term = before?.Term ?? 0;
        nodes.Run.Operate(nodes.Find(leading.Role, node).Address, leading.Stand!());
        reply.Await("the election", nodes.Run.Now + FormSyntax.UsualLimit, () => nodes.Leader?.Term > term, () => c.Say(Cell.Good(
            AnswerText.Won(node, term, nodes.Leader) ?? throw new CommandFailed($"{node} stood for election, and nobody won."))));
    }

    private void OrderCrash(SimulatedNodes nodes, CommandContext c)
    {
        var moment = Form.CrashMoments.First(one => one.Name == c.Text("point"));
        var role = nodes.Find(moment.Role, c.NodeOrNull("node"));
        nodes.CrashPoint = new SimulatedCrash(role, moment);
        c.Line($"{role.Node.Id} will crash {moment.When}");
    }

    private void Recover(SimulatedNodes nodes, CommandContext c, Reply reply)
    {
        if (nodes.Run.Places.Nodes.All(node => node.IsUp))
        {
            c.Line(AnswerText.NoNodeDown);
            return;
        }

        if (Form.CrashMoments.Select(moment => moment.Recovery).FirstOrDefault(one => one is not null) is { } report)
        {
            var before = nodes.Reports([report.Role]);
            reply.Await("the recovery", nodes.Run.Now + FormSyntax.UsualLimit, () => Outcome().IsFinal, () =>
            {
                foreach (var line in Outcome().Lines)
                {
                    c.Line(line);
                }
            });

            (bool IsFinal, Seq<string> Lines) Outcome() => report.Describe(before, nodes.Reports([report.Role]));
        }

        nodes.Run.Strike(new FaultAction.RestartAll());
    }
}
