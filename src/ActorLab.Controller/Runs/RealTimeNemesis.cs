using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>
/// The simulator's nemesis, for real processes. It strikes idle nodes in virtual time, and what it did there is the plan that a run
/// plays in real time. So the same seed gives the same plan on any machine, and the simulator can play that plan too.
/// </summary>
internal static class RealTimeNemesis
{
    /// <param name="nodes">Whom the faults strike.</param>
    /// <param name="faults">Which, and how often. Those of disks are ignored.</param>
    /// <param name="seed">Decides them.</param>
    /// <param name="time">None strikes after this.</param>
    /// <param name="clockError">How far a clock may be set off.</param>
    public static FaultPlan Draw(Set<NodeId> nodes, FaultOptions faults, long seed, TimeSpan time, TimeSpan clockError)
    {
        var idle = new Scenario { Name = "idle", Placements = [.. nodes.Select(node => Placement.Of($"{node}/idle", new Idle()))] };
        var drawn = Simulator.Run(idle, new SimulationOptions
        {
            Seed = seed,
            VirtualTime = time,
            Faults = faults with { CrashInWrite = 0, SendsInCrash = 0, TornRecord = 0, DiskLies = 0, BitRot = 0 },
            ClockError = clockError,
            RecordDecisions = true,
        });
        var always = Seq.Of<FaultAction>(
            new FaultAction.Messages(faults.Messages == MessageFaults.None ? [] : [new LinkFaults(null, null, faults.Messages)]),
            new FaultAction.Lose(faults.Loss),
            new FaultAction.Duplicate(faults.Duplication));
        return FaultPlan.None with
        {
            Schedule =
            [
                .. always.Where(action => !FaultSpans.IsRepair(action)).Select(action => new ScriptedFault(TimeSpan.Zero, action)),
                .. drawn.Decisions!.Faults.Where(fault => fault.At < time)
                    .Select(fault => new ScriptedFault(TimeSpan.FromMilliseconds((long)fault.At.TotalMilliseconds), ForProcesses(fault.Action))),
            ],
        };
    }

    /// <summary>What a crash leaves of a write is up to the real disk.</summary>
    private static FaultAction ForProcesses(FaultAction action) => action switch
    {
        FaultAction.Crash crash => new FaultAction.Crash(crash.Node),
        FaultAction.PowerCut => new FaultAction.PowerCut(),
        FaultAction.Cut { Links.IsEmpty: true } => new FaultAction.Heal(), // a split with all nodes on one side
        _ => action,
    };

    private sealed record Nothing : IInMemory;

    private sealed class Idle : IRole<Nothing, Nothing>
    {
        public Nothing Boot(Turn<Nothing> turn) => new();

        public Nothing Receive(Nothing state, Address sender, Nothing message, Turn<Nothing> turn) => state;
    }
}
