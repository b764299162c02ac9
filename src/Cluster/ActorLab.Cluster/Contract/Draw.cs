namespace ActorLab.Cluster;

/// <summary>One operation of a scenario's workload, named by what decides it.</summary>
/// <param name="Role">Who takes it, on the node that is asked.</param>
/// <param name="Number">Its number for the load; of a planned one, its place in <see cref="Scenario.Workload"/>.</param>
/// <param name="Seed">Of the load's random numbers; null for a planned one.</param>
/// <param name="Users">How many ask at once, of all nodes together.</param>
public sealed record Draw(string Role, long Number, int? Seed, int Users = 1);
