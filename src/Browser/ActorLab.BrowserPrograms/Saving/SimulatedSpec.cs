using System.Text.Json;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Writes a test that runs a cluster in deterministic simulation, under the faults of a played run.</summary>
internal static class SimulatedSpec
{
    private const int Runs = 10;

    /// <summary>The faults go on for at least this long after the last one.</summary>
    private static readonly TimeSpan Afterwards = TimeSpan.FromSeconds(5);

    /// <param name="run">It is saved up to the moment that is shown.</param>
    /// <param name="program">What ran.</param>
    /// <param name="secrets">Masks its settings, arguments and environment.</param>
    /// <param name="leftOut">Gets what the test cannot repeat.</param>
    public static string Write(ClusterRun run, LoadedProgram program, SpecSecrets secrets, List<string> leftOut)
    {
        // A simulation's time begins with its clients, and it ends the faults itself.
        var moments = run.Now.Path().TakeWhile(moment => moment.Akka.Program?.Clients < ClientsPhase.Finishing).ToList();
        var began = (moments.Find(HasBegun) ?? moments[^1]).Time;
        var nodes = program.Manifest is null ? run.Setup.Nodes : program.Nodes.Count;
        var hasScenario = program.Manifest?.Demands.Scenario.Length > 0;
        leftOut.AddRange(moments.Select(moment => moment.Command).OfType<string>().Where(line => hasScenario || !ShowsAsFault(line)));
        var schedule = hasScenario ? [] : ScheduleOf(moments[^1].Recorded, began, NodeId.Range(nodes).ToSet(), leftOut);

        List<string> arguments = ["--faults", "none", "--runs", $"{Runs}", .. SettingsOf(run.Settings, secrets, leftOut)];
        if (!hasScenario)
        {
            var time = schedule.Select(fault => fault.At + Afterwards).Append(TimeSpan.FromMicroseconds(moments[^1].Time - began)).Max();
            arguments.AddRange(["--time", $"{Math.Max(Math.Ceiling(time.TotalSeconds), Afterwards.TotalSeconds)}s"]);
        }

        var description = program.Manifest is { } manifest ? $"global::{manifest.Type.Replace('+', '.')}" : "SavedNodes";
        var missed = run.Now.Verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated).ToList() is [{ Name: AnswerCheck.Name }];
        var words = string.Join(", ", arguments.Select(secrets.ExpressionOf));
        return $$"""
            using ActorLab.Testing;
            using Xunit;

            public sealed class {{SpecProject.Name}}
            {{{(schedule.IsEmpty ? "" : PlanOf(schedule))}}
                [Fact]
                public async Task The_properties_hold()
                {{{(schedule.IsEmpty ? "" : WritePlan)}}
                    var run = await LabTest.Simulate<{{description}}>({{words}}{{(schedule.IsEmpty ? "" : ", \"--plan\", plan")}});
                    run.RequireHolds();{{(missed ? CannotCheck : "")}}
                }
            }{{(program.Manifest is null ? DescriptionOf(program.Nodes[0], nodes, secrets) : "")}}
            """;
    }

    private static string WritePlan => """

                var plan = Path.Combine(AppContext.BaseDirectory, "saved-faults.json");
                await File.WriteAllTextAsync(plan, Faults);
        """;

    private static string CannotCheck =>
        $"\n        Assert.Fail(\"The run broke {AnswerCheck.Name}. Call AnswersAtLeast in the description, and remove this line.\");";

    private static bool HasBegun(ClusterMoment moment) => moment.Akka.Program?.Clients == ClientsPhase.Sending
        || (moment.Akka.Program?.Clients == ClientsPhase.None && moment.Akka.Nodes.All(node => node.View?.Gossip.Members.Length > 0));

    /// <summary>A node that leaves is recorded as stopped when it exits.</summary>
    private static bool ShowsAsFault(string line) => Commands.WordsOf(line)
        is ["partition" or "link", ..] or ["journal", not "crash", ..] or ["node", not ("add" or "starve"), ..] or ["cluster", "leave", ..];

    private static Seq<ScriptedFault> ScheduleOf(IEnumerable<DatedFault> recorded, long began, Set<NodeId> nodes, List<string> leftOut)
    {
        var schedule = new List<ScriptedFault>();
        foreach (var (at, action) in recorded.Select(fault => (fault.At, fault.Action)).Take(FaultJson.MostScheduled))
        {
            var named = action switch
            {
                IOfNode ofNode => [ofNode.Node],
                FaultAction.Cut cut => cut.Links.SelectMany(link => new[] { link.From, link.To }),
                _ => [],
            };
            if (!named.All(nodes.Contains))
            {
                leftOut.Add(FaultWords.Of(action));
            }
            else if (action is not (FaultAction.Starve or FaultAction.Disarm))
            {
                schedule.Add(new ScriptedFault(TimeSpan.FromMilliseconds(Math.Max(0, at - began) / 1000), action));
            }
        }

        return [.. schedule];
    }

    private static string PlanOf(Seq<ScriptedFault> schedule)
    {
        var faults = schedule.Select(fault =>
            $$"""          {"at": "{{fault.At:c}}", "action": {{JsonSerializer.Serialize(fault.Action, FaultJson.Options)}}}""");
        return $$""""

                private const string Faults = """
                    {"schedule": [
            {{string.Join(",\n", faults)}}
                    ]}
                    """;

            """";
    }

    private static IEnumerable<string> SettingsOf(NodeSettings settings, SpecSecrets secrets, List<string> leftOut)
    {
        var ofNodes = settings.Used.Where(setting => setting.Node is not null).Select(setting => setting.Key).ToList();
        leftOut.AddRange(ofNodes.Select(key => $"the setting {key}"));
        return secrets.Settings.Select(line => line.Split(" = ", 2))
            .Where(pair => !ofNodes.Contains(pair[0])).SelectMany(pair => new[] { "--settings", $"{pair[0]}={pair[1]}" });
    }

    private static string DescriptionOf(NodeStart start, int nodes, SpecSecrets secrets)
    {
        var project = Literals.Quote(LoadedProgram.NameOf(start.Program));
        var arguments = start.Manifest.Arguments.Length == 0
            ? ""
            : $".WithArguments({string.Join(", ", secrets.ArgumentsOf(start).Select(secrets.ExpressionOf))})";
        var variables = secrets.EnvironmentOf(start)
            .Select(pair => $".WithEnvironment({Literals.Quote(pair.Key)}, {secrets.ExpressionOf(pair.Value)})");
        return $$"""


            /// <summary>It has no workloads, so only the cluster is checked. Add some to check the program's answers.</summary>
            public sealed class SavedNodes : ActorLab.Agent.ClusterApp
            {
                public SavedNodes() => Nodes({{project}}, {{nodes}}){{arguments}}{{string.Concat(variables)}};
            }
            """;
    }
}
