using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Crashes at the moments that matter to an algorithm, and recovery from them.</summary>
internal sealed class CrashCommands(Supervisor supervisor, NodeSurvey survey, NodeClient client, NodeStarter starter)
{
    private static readonly TimeSpan OutcomeLimit = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    public IEnumerable<Command> Of(LabScenario scenario) =>
    [
        FormSyntax.CrashAfter(scenario) with
        {
            Handler = async (c, stopped) =>
            {
                var node = survey.Asked(c.NodeOrNull("node"));
                var moment = scenario.CrashMoments.First(one => one.Name == c.Text("point"));
                await client.CrashAt(node, scenario.Name, new CrashPoint(moment.Role, moment.Note, moment.AfterDisk), stopped)
                    .ConfigureAwait(false);
                supervisor.Lives.OrderCrash(
                    node, $"{node} crashed as ordered ({scenario.Name} crash-after {moment.Name}); {scenario.Name} recover restarts it");
                c.Line(Cell.Strong(node), $" will crash {moment.When}: {scenario.FirstCommand} --node {node}");
                c.Line($"This order ends if {node} or {scenario.Name} is restarted first.", Tone.Dim);
            },
        },
        FormSyntax.Recover(scenario) with
        {
            GoesOn = "The nodes still start: node list shows how far they are.",
            Handler = (c, stopped) => Recover(scenario, c, stopped),
        },
    ];

    private async Task Recover(LabScenario scenario, CommandContext c, CancellationToken stopped)
    {
        var down = supervisor.Nodes.Where(node => node.Life is NodeLife.Stopped or NodeLife.Failed).Select(node => node.Name).ToList();
        if (down.Count == 0)
        {
            c.Line(AnswerText.NoNodeDown);
            return;
        }

        var report = scenario.CrashMoments.Select(moment => moment.Recovery).FirstOrDefault(one => one is not null);
        var before = report is null ? [] : await survey.Reports(scenario.Name, [report.Role], stopped).ConfigureAwait(false);
        foreach (var node in down)
        {
            await starter.Start(c, node, supervisor.Start).ConfigureAwait(false);
        }

        if (report is not null)
        {
            foreach (var line in await Outcome(scenario.Name, report, before, stopped).ConfigureAwait(false))
            {
                c.Line(line);
            }
        }
    }

    private async Task<Seq<string>> Outcome(string scenario, RecoveryReport report, Seq<RoleReport> before, CancellationToken stopped)
    {
        for (var waited = Stopwatch.StartNew(); ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            var now = await survey.Reports(scenario, [report.Role], stopped).ConfigureAwait(false);
            var (isFinal, lines) = report.Describe(before, now);
            var isSlow = now.Zip(before).Any(node => node is ({ IsRunning: true, Facts: null }, { Facts: not null }));
            if ((isFinal && !isSlow) || waited.Elapsed > OutcomeLimit)
            {
                return lines;
            }
        }
    }
}
