using ActorLab.Core;

namespace ActorLab.Algorithms.Termination;

/// <summary>What whoever detects the end of a computation promises.</summary>
public static class TerminationProperties
{
    public const string NoFalseDetection = "No False Detection";

    public const string EndIsDetected = "The End Is Detected";

    internal const string WorkOnItsWay = "Work Is Found On Its Way";

    public static Seq<Property> All { get; } =
    [
        new Property.Always(
            NoFalseDetection,
            "Once termination is detected or reported, no process has work unless a user adds some.",
            world => !world.Observed(WorkRecord.Observer).Claimed
                || world.All<WorkerState>().All(worker => worker.State.Disk.Account.Balance == 0))
        {
            Covers = Coverage.When("detection", world => world.Observed(WorkRecord.Observer).Claimed),
            Assumes = Premise.CrashFaults,
            Explain = world => world.All<WorkerState>().Where(worker => worker.State.Disk.Account.Balance > 0)
                .Select(worker => $"termination has been announced, although {worker.Address.Node} still has work").First(),
        },
        new Property.Temporal(
            EndIsDetected, "Termination is eventually detected on request, unless a node stays down.",
            Formula.AlwaysEventually(new Formula.Now(
                "nobody watches, or a node is down",
                world => world.Addresses.Any(address => !world.IsUp(address))
                    || world.All<WorkerState>().All(worker =>
                        worker.State is { Watchers.IsEmpty: true, Disk.Watch: not { Found: null } }))))
        {
            Covers = Coverage.Waiting,
            Assumes = Premise.CrashFaults,
        },
        new Property.Sometimes(
            WorkOnItsWay, "A snapshot finds all processes passive, and work in a channel.",
            world => world.All<WorkerState>().Any(worker => worker.State.Disk.Account.Collected.Values.Any(one =>
                one.Parts.Count == world.Addresses.Count && one is { InAccounts: 0, InFlight: > 0 }))),
        new Property.Sometimes(
            "The End Is Found", "Somebody finds that the work is done.",
            world => world.All<WorkerState>().Any(worker => worker.State.Disk.Watch is { Found: not null })),
    ];
}
