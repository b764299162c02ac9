using System.Runtime.CompilerServices;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary>Puts a frame together from the nodes, the judge and the faults. It waits briefly for each of them, and never long.</summary>
internal sealed class FrameMaker(LabParts lab, LiveLab live)
{
    private const int MaxBands = 100;
    private const int MaxFlights = 300;
    private const int MaxSteps = 12;
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    private readonly List<NodeWatch> _nodes = [.. lab.Supervisor.Names.Select(node => new NodeWatch(lab, node))];
    private readonly AppFrame? _app = lab.Options.Programs is AppNodes app ? new AppFrame(lab, app) : null;
    private readonly ProgramFrame? _program = lab.Options.Piped is LivePrograms bin ? new ProgramFrame(lab, live, bin) : null;
    private readonly ConditionalWeakTable<ScenarioPlan, ScenarioTraits> _traits = [];
    private Task _judging = Task.CompletedTask;
    private long _last;

    /// <returns>The frame, and whether more is going on than the messages of a lab at rest.</returns>
    public async Task<(LiveFrame Frame, bool IsBusy)> Next(CancellationToken stopped)
    {
        _judging = _judging.IsCompleted ? live.Judge.CatchUp() : _judging;
        await Task.WhenAll(_nodes.Select(node => node.Ask(stopped)).Append(_judging).Concat(_app?.Ask(stopped) ?? [])).WaitAsync(Patience, stopped)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var changed = _nodes.Count(node => node.Collect());
        var (now, faults, flaps) = (TraceRing.Now, lab.Faults.Current, lab.Faults.Flapping is not null);
        var frame = new LiveFrame(
            now, now - _last > OperationLog.UnwatchedMicros ? 0 : (now - _last) / 1000,
            [.. _nodes.Select(node => node.Frame)], [.. faults.Cuts.Select(cut => cut.ToString())], flaps,
            [.. faults.Links.Select(rule => new RuleFrame(rule.Id, rule.ToString()))],
            [.. FaultDiary.Bands(FaultDiary.Of(lab), now - OperationLog.WindowMicros).TakeLast(MaxBands)],
            [.. lab.Board.Current.Scenarios.Select(plan => (_program?.Next(now) ?? Of(plan, now)) with { Time = TimeOf(plan) })])
        {
            IsProgram = _program is not null,
        };
        var figures = new OutputWriter(output => frame.Experiment.Add(OutputJson.Write(output)));
        live.Experiment?.Invoke(figures);
        frame = _app is null ? frame : frame with { Scenarios = [_app.Next(now, figures)], IsApplication = true };
        _last = now;
        return (frame, changed > 0 || flaps || _program?.IsBusy == true);
    }

    private ScenarioFrame Of(ScenarioPlan plan, long now)
    {
        var form = AlgorithmIndex.Catalogue.Find(plan.Name);
        var parts = new List<PartFrame>();
        foreach (var node in _nodes)
        {
            if (node.Of(plan) is not { } seen)
            {
                continue;
            }

            var activity = node.IsFresh ? seen.Activity : RecentActivity.None;
            parts.Add(new PartFrame(node.Node, seen.Caption, seen.Leads, seen.Trouble, seen.Rows ?? [], activity.Sent, activity.Messages, activity.Highlights)
            {
                Tallies = seen.Tallies,
                IsTraitor = seen.IsTraitor,
            });
            live.Operations.Add(plan.Name, node.Node, activity, now);
        }

        var gap = _nodes.Select(node => node.Of(plan)?.Gap).FirstOrDefault(reason => reason is not null);
        var (operations, periods) = live.Operations.Read(plan.Name, now);
        return new ScenarioFrame(
            plan.Name, plan.Parameters, form.Summary, form.Live.Legend, form.Leading is not null,
            live.Loads.CanLoad(plan) ? form.Live.Rate : null, live.Loads.Of(plan.Name),
            parts, live.Verdicts(plan, now, gap), operations, periods)
        {
            Traits = _traits.GetValue(plan, _ => TraitsOf(plan, form.Live)),
        };
    }

    private TimeState? TimeOf(ScenarioPlan plan) => lab.Time.Of(plan)?.State is { } time
        ? time with
        {
            Flights = [.. time.Flights.Take(MaxFlights)],
            Timers = [.. time.Timers.OrderBy(timer => timer.Due).Take(MaxFlights)],
            Steps = [.. time.Steps.TakeLast(MaxSteps)],
        }
        : null;

    private ScenarioTraits TraitsOf(ScenarioPlan plan, LiveForm form)
    {
        var scenario = lab.Board.Build(plan);
        return new ScenarioTraits(
            [.. MessageNames.Of(scenario)], form.Setting(lab.Board.RequestOf(plan.Parameters)), LabTime.WhyNot(scenario),
            scenario.Highlights is not null || scenario.Decision is not null, (long)form.LoadDelay.TotalMilliseconds);
    }
}
