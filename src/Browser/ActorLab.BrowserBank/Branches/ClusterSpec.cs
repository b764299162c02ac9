using System.Text.Json.Nodes;
using ActorLab.BankCommands;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserBank;

/// <summary>Saves the way to the moment that is shown as a spec.</summary>
internal static class ClusterSpec
{
    /// <param name="run">The run.</param>
    /// <param name="request">Has the bank's <c>files</c>, and <c>xunit</c>.</param>
    public static JsonObject Answer(ClusterRun run, PageRequest.Spec request)
    {
        var palettes = run.Commands.Palettes;
        var steps = new List<PlayedStep>();
        foreach (var moment in run.Now.Path().Skip(1))
        {
            if (moment.Move != ClusterRun.TimePasses)
            {
                var nodes = moment.Akka.Nodes.Select(node => new NodeId(node.Name)).ToSet().Add(LeaseLinks.Store);
                var (palette, command, given) = Commands.Parse(TimedMove.Parse(moment.Move).Line, palettes, nodes);
                if (PlayedRequest.StepOf(moment.Time, palette, command, given) is { } typed)
                {
                    steps.Add(typed);
                }
            }

            var faults = moment.Recorded.Skip(moment.Before!.Recorded.Count);
            steps.AddRange(faults.Select(fault => new PlayedStep.Fault(fault.At, fault.Action)));
        }

        var broken = run.Now.Verdicts.Where(verdict => verdict.Verdict == VerdictKind.Violated).Select(verdict => verdict.Name);
        var played = new PlayedBank(run.Setup.Nodes, steps, [.. broken])
        {
            AnswersFrom = run.Setup.AnswersFrom * 1_000_000L,
        };
        var files = RunSources.Masked(request.Files);
        return RunSpec.ToJson(WithSettings(played, run.Settings).ToSpec(XunitVersion.Of(request.Xunit)), files);
    }

    /// <summary>A spec's nodes have their own addresses, and none is added later. Secrets are masked, as in a link.</summary>
    internal static PlayedBank WithSettings(PlayedBank played, NodeSettings settings)
    {
        if (settings.ForLink is not { } hocon)
        {
            return played;
        }

        var nodes = NodeId.Range(played.Nodes).Select(node => node.Name).ToList();
        var unfit = settings.Used.Where(setting => !FitsSpec(setting) || !nodes.Contains(setting.Node ?? nodes[0]))
            .Select(setting => setting.Key).ToList();
        var lines = hocon.Split('\n').Where(line => !unfit.Contains(line.Split(" = ")[0]))
            .ToLookup(line => nodes.Find(node => line.StartsWith($"{node}.", StringComparison.Ordinal)));
        return played with
        {
            Hocon = string.Join('\n', lines[null]),
            NodeHocon = nodes.Where(lines.Contains)
                .ToMap(node => new NodeId(node), node => lines[node].Select(line => line[$"{node}.".Length..]).ToSeq()),
            Steps = [.. unfit.Select(key => new PlayedStep.LeftOut(0, $"the setting {key}")), .. played.Steps],
        };
    }

    /// <summary>A spec's nodes have no lease.</summary>
    private static bool FitsSpec(Inspection.HoconSetting setting) =>
        setting is { Path: not SettingRules.SeedNodes, Value: not "lease-majority" } && !setting.Path.Split('.', '-').Contains("lease");
}
