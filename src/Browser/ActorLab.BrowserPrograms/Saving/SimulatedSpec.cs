using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>Writes a test that runs a cluster in deterministic simulation, under the faults of a played run.</summary>
internal static class SimulatedSpec
{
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
        leftOut.AddRange(moments.Where(moment => hasScenario || !moment.ShowsAsFault).Select(moment => moment.Command).OfType<string>());
        var description = program.Manifest is { } manifest ? $"global::{manifest.Type.Replace('+', '.')}" : "SavedNodes";
        var broken = run.Now.Verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated).ToList();
        string[] size = program.Manifest?.Programs is [{ Count: var described }] && described != nodes ? ["--nodes", $"{nodes}"] : [];
        var played = new PlayedCluster(nodes, moments[^1].Recorded, began, moments[^1].Time)
        {
            HasScenario = hasScenario,
            Switches = [.. size, .. SettingsOf(run.Settings, secrets, leftOut)],

            // Only a puzzle demands that each request is answered.
            CannotCheck = broken is [{ Name: AnswerCheck.Name }]
                ? $"The run broke {AnswerCheck.Name}. Call AnswersAtLeast in the description, and remove this line."
                : null,
            ExpressionOf = secrets.ExpressionOf,
        };
        var test = played.ToTest($"Simulate<{description}>", leftOut);
        return test + (program.Manifest is null ? DescriptionOf(program.Nodes[0], nodes, secrets) : "");
    }

    private static bool HasBegun(ClusterMoment moment) => moment.Akka.Program?.Clients == ClientsPhase.Sending
        || (moment.Akka.Program?.Clients == ClientsPhase.None && moment.Akka.Nodes.All(node => node.View?.Gossip.Members.Length > 0));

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
