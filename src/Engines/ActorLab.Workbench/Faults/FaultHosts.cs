namespace ActorLab.Workbench;

/// <summary>Where a fault can strike: a kind of node, in a simulation or on real processes.</summary>
[Flags]
public enum FaultHosts
{
    None = 0,
    SimulatedRoles = 1,
    RoleProcesses = 2,
    SimulatedApplication = 4,
    ApplicationProcesses = 8,
    ProgramProcesses = 16,

    Roles = SimulatedRoles | RoleProcesses,
    Apps = SimulatedApplication | ApplicationProcesses,
    Simulations = SimulatedRoles | SimulatedApplication,
    Processes = RoleProcesses | ApplicationProcesses | ProgramProcesses,
    Everywhere = Simulations | Processes,
}

/// <summary>One of the <see cref="FaultHosts"/>, as messages, help and the manual name it.</summary>
internal sealed record HostLabel(FaultHosts Host, string Command, string Nodes)
{
    private static readonly HostLabel[] All =
    [
        new(FaultHosts.SimulatedRoles, "lab simulate", "an algorithm"),
        new(FaultHosts.RoleProcesses, "lab test", "an algorithm"),
        new(FaultHosts.SimulatedApplication, "lab simulate --app", "an application"),
        new(FaultHosts.ApplicationProcesses, "lab test --app", "an application"),
        new(FaultHosts.ProgramProcesses, "lab test --bin", "a program"),
    ];

    /// <summary>Such as "a simulation of an algorithm".</summary>
    public string Run => FaultHosts.Simulations.HasFlag(Host) ? $"a simulation of {Nodes}" : $"the processes of {Nodes}";

    public static IEnumerable<HostLabel> Of(FaultHosts hosts) => All.Where(name => hosts.HasFlag(name.Host));
}
