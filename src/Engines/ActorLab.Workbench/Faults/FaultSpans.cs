using ActorLab.Core;
using static ActorLab.Core.FaultAction;

namespace ActorLab.Workbench;

/// <summary>Which actions of a schedule begin a fault, and which end it.</summary>
public static class FaultSpans
{
    public static bool IsRepair(FaultAction action) => action
        is Restart or RestartAll or Resume or Heal or Repair or Slow { By.Most: 0 } or Lose { Probability: 0 }
        or Messages { Rules.IsEmpty: true } or SetLinks { Rules.IsEmpty: true } or Clock { Offset.Ticks: 0, DriftPerSecond.Ticks: 0 }
        or Journal { Delay.Ticks: 0, Fails: false } or Service { Delay.Ticks: 0, IsDown: false, LosesAnswers: false }
        or Database { IsOver: true } or Plugin { IsOver: true } or HostFault { IsOver: true } or RedisFault { IsOver: true }
        or Duplicate { Probability: 0 } or Starve { Share: 1 } or Disarm;

    public static bool Ends(FaultAction fault, FaultAction later) => (fault, later) switch
    {
        (Crash or HostFault { Trouble: not HostTrouble.Resets }, RestartAll) => true,
        (PowerCut, Restart or RestartAll) or (Pause, PowerCut) or (Cut or Flap, Cut or Flap or Heal) => true,
        (Pause pause, Resume resume) => pause.Node == resume.Node,
        (Pause pause, Crash crash) => pause.Node == crash.Node,
        (Slow, Slow) or (Journal, Journal) or (Clock, Clock) or (Starve, Starve) or (CrashAtWrite, Disarm) =>
            ((IOfNode)fault).Node == ((IOfNode)later).Node,
        (Service service, Service next) => service.Host == next.Host,
        (Database database, Database next) => database.Trouble == next.Trouble && database.Node == next.Node,
        (Plugin plugin, Plugin next) => plugin.Trouble == next.Trouble && plugin.Node == next.Node,
        (HostFault { Trouble: HostTrouble.Resets } host, _) =>
            later is HostFault { Trouble: HostTrouble.Resets } next && host.Node == next.Node,
        (RedisFault redis, RedisFault next) => redis.Trouble == next.Trouble,

        // These outlast a restart of their node. Every other fault of a node ends there.
        (Slow or Journal or Clock or BitRot or Pause or Plugin or Deploy, _) => false,
        (IOfNode struck, Restart restart) => struck.Node == restart.Node,
        (Lose, Lose) or (Duplicate, Duplicate) or (Messages, Messages) or (SetLinks, SetLinks) => true,
        _ => false,
    };

    /// <summary>The faults of a plan in the order in which they strike, without the repairs.</summary>
    public static Seq<ScriptedFault> FaultsOf(FaultPlan plan) => [.. ScheduleOf(plan).Where(one => !IsRepair(one.Action))];

    /// <summary>A plan with some of the faults of another, and the repairs that those need.</summary>
    public static FaultPlan Keeping(FaultPlan plan, IReadOnlyCollection<ScriptedFault> kept)
    {
        var (schedule, open) = (new List<ScriptedFault>(), new List<FaultAction>());
        foreach (var one in ScheduleOf(plan))
        {
            if (IsRepair(one.Action) ? open.Exists(fault => Ends(fault, one.Action)) : kept.Contains(one))
            {
                schedule.Add(one);
                // After a power cut, a restart starts only one node.
                open.RemoveAll(fault => Ends(fault, one.Action) && (fault, one.Action) is not (PowerCut, Restart));
                open.AddRange(IsRepair(one.Action) ? [] : [one.Action]);
            }
        }

        return FaultPlan.None with { Schedule = [.. schedule] };
    }

    /// <summary>All of a plan in the order in which it strikes: what is in force from the start does so at time 0.</summary>
    public static IEnumerable<ScriptedFault> ScheduleOf(FaultPlan plan) =>
        Beginning(plan).Concat(plan.Schedule.OrderBy(fault => fault.At));

    private static IEnumerable<ScriptedFault> Beginning(FaultPlan plan)
    {
        if (!plan.Cuts.IsEmpty)
        {
            yield return new ScriptedFault(TimeSpan.Zero, new Cut(plan.Cuts));
        }

        if (!plan.Messages.IsEmpty)
        {
            yield return new ScriptedFault(TimeSpan.Zero, new Messages(plan.Messages));
        }

        if (!plan.Links.IsEmpty)
        {
            yield return new ScriptedFault(TimeSpan.Zero, new SetLinks(plan.Links));
        }
    }
}
