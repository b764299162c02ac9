using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Faults in words.</summary>
public static class FaultWords
{
    public static string Of(FaultAction action) => action switch
    {
        FaultAction.Crash crash => $"crash {crash.Node}",
        FaultAction.Stop stop => $"stop {stop.Node}",
        FaultAction.PowerCut => "power cut",
        FaultAction.Restart restart => $"restart {restart.Node}",
        FaultAction.RestartAll => "restart all",
        FaultAction.Pause pause => $"pause {pause.Node}",
        FaultAction.Resume resume => $"resume {resume.Node}",
        FaultAction.Starve starve => $"{starve.Node} is {(starve.Share < 1 ? "starved" : "no longer starved")}",
        FaultAction.Disarm disarm => $"no crash of {disarm.Node} at a write",
        FaultAction.Cut cut => $"cut {string.Join(",", cut.Links)}",
        FaultAction.Flap flap => $"flap {string.Join(",", flap.Links)} every {Durations.Format(flap.Period)}",
        FaultAction.Heal => "heal",
        FaultAction.Clock clock => $"clock of {clock.Node} {ClockText.Offset((long)clock.Offset.TotalMicroseconds)}"
            + (clock.DriftPerSecond == TimeSpan.Zero ? "" : $", drifting by {(long)clock.DriftPerSecond.TotalMicroseconds} ppm"),
        FaultAction.Lose lose => FormattableString.Invariant($"lose {lose.Probability}"),
        FaultAction.Duplicate twice => FormattableString.Invariant($"duplicate {twice.Probability}"),
        FaultAction.Messages messages =>
            messages.Rules.IsEmpty ? "no rates for messages" : $"{Counted.Of(messages.Rules.Count, "rate", "rates")} for messages",
        FaultAction.SetLinks links => links.Rules.IsEmpty ? "no link rules" : string.Join("; ", links.Rules),
        FaultAction.Slow slow => slow.By.Most == 0 ? $"{slow.Node} is no longer slow" : $"{slow.Node} slow by {slow.By}",
        FaultAction.Journal { Fails: true } journal => $"the journal of {journal.Node} fails",
        FaultAction.Journal { Delay.Ticks: 0 } journal => $"the journal of {journal.Node} is healthy",
        FaultAction.Journal journal => $"the journal of {journal.Node} is slow by {Durations.Format(journal.Delay)}",
        FaultAction.CrashAtWrite crash => $"crash {crash.Node} {(crash.IsStored ? "after" : "before")} its next write",
        FaultAction.Database database => OfDatabase(database, database.Node?.Name ?? "all nodes"),
        FaultAction.Service { IsDown: true } service => $"{service.Host} is down",
        FaultAction.Service { LosesAnswers: true } service => $"{service.Host} loses its answers",
        FaultAction.Service { Delay.Ticks: 0 } service => $"{service.Host} is healthy",
        FaultAction.Service service => $"{service.Host} is slow by {Durations.Format(service.Delay)}",
        FaultAction.Plugin plugin => OfPlugin(plugin),
        FaultAction.HostFault host => OfHost(host),
        FaultAction.RedisFault redis => OfRedis(redis),
        FaultAction.Deploy { Grace: { } grace } deploy => $"{OfDeployment(deploy)}, with {Durations.Format(grace)} to stop",
        FaultAction.Deploy deploy => OfDeployment(deploy),
        IOfNode fault => $"{action.GetType().Name} {fault.Node}",
        _ => action.GetType().Name,
    };

    private static string OfDeployment(FaultAction.Deploy deploy) => deploy.Step switch
    {
        DeployStep.Roll => $"a rolling restart begins at {deploy.Node}",
        DeployStep.ScaleUp => $"a second node like {deploy.Node} is added",
        DeployStep.ScaleDown => "the added node leaves",
        DeployStep.Leave => $"{deploy.Node} leaves for good",
        DeployStep.Lose => $"{deploy.Node} is lost for good",
        DeployStep.Form => $"the cluster forms, and {deploy.Node} starts first",
        DeployStep.Upgrade => "the new build is rolled out",
        _ => "the old build is rolled out again",
    };

    private static string OfHost(FaultAction.HostFault fault) => fault.Trouble switch
    {
        HostTrouble.Resets => $"the connections of {fault.Node} {(fault.IsOver ? "hold again" : "are reset at random")}",
        HostTrouble.Vanishes => $"the host of {fault.Node} vanishes",
        _ => $"the host of {fault.Node} loses power",
    };

    /// <summary>A restart and a failover can overlap, so the end of one does not say that Redis is up.</summary>
    private static string OfRedis(FaultAction.RedisFault fault) => (fault.Trouble, fault.IsOver) switch
    {
        (RedisTrouble.Slow, false) => $"Redis is slow by {Durations.Format(fault.Delay)}",
        (RedisTrouble.Slow, true) => "Redis is fast again",
        (RedisTrouble.Restart, false) => "a restart of Redis begins",
        (RedisTrouble.Restart, true) => "the restart of Redis is over",
        (_, false) => "a failover of Redis begins, which may lose the last writes",
        (_, true) => "the failover of Redis is over",
    };

    private static string OfPlugin(FaultAction.Plugin fault)
    {
        var late = fault.IsOver ? "on time again" : $"up to {Durations.Format(fault.Delay)} late";
        return fault.Trouble switch
        {
            PluginTrouble.RejectedWrites => $"the journal of {fault.Node} {(fault.IsOver ? "takes writes again" : "rejects writes")}",
            PluginTrouble.SlowSnapshots => $"the snapshots of {fault.Node} are {late}",
            PluginTrouble.SlowQueries => $"the queries of {fault.Node} are {late}",
            _ => $"the discovery of {fault.Node} is {late}",
        };
    }

    private static string OfDatabase(FaultAction.Database fault, string whom) => (fault.Trouble, fault.IsOver) switch
    {
        (DatabaseTrouble.Slow, false) => $"the database is slow by {Durations.Format(fault.Delay)} for {whom}",
        (DatabaseTrouble.Slow, true) => $"the database is fast again for {whom}",
        (DatabaseTrouble.LateCommit, false) => $"the commits of {whom} are {Durations.Format(fault.Delay)} late",
        (DatabaseTrouble.LateCommit, true) => $"the commits of {whom} are on time again",
        (DatabaseTrouble.Cut, false) => $"the database is cut off from {whom}",
        (DatabaseTrouble.Cut, true) => $"the database is reachable again for {whom}",
        (DatabaseTrouble.Restart, false) => "the database shuts down",
        (DatabaseTrouble.Restart, true) => "the database is up again",
        (DatabaseTrouble.BrokenTransaction, false) => $"the connections of {whom} break inside transactions",
        (DatabaseTrouble.BrokenTransaction, true) => $"the connections of {whom} hold again",
        (_, false) => $"the commits of {whom} lose their answers",
        (_, true) => $"the commits of {whom} are answered again",
    };
}
