using ActorLab.Core;

namespace ActorLab.Algorithms.Mutex;

/// <summary>What users of a cluster may ask for.</summary>
public static class MutexOperations
{
    private const int MaxClients = 64;
    private const int MaxTimes = 10_000;

    /// <param name="palette">The first word of the commands.</param>
    public static Seq<OperationKind> For(string palette) =>
    [
        new(
            "increment", "Runs clients on all nodes that increment the counter inside the critical section.",
            [
                new OperationParameter("clients", "how many concurrent clients", 8, Example: "--clients 8") { Range = (1, MaxClients) },
                new OperationParameter("times", "increments per client", 8, Example: "--times 100") { Range = (1, MaxTimes) },
                new OperationParameter("unguarded", "without the lock", 8, Optional: true, Flag: true),
            ],
            Counter.RoleName,
            given => new MutexCommand.Increment(NumberOf(given, "clients", MaxClients), NumberOf(given, "times", MaxTimes), !given.ContainsKey("unguarded")))
        {
            Limit = TimeSpan.FromSeconds(60),
            WhenLate = _ => $"The run continues: {palette} status shows who is waiting for whom, and {palette} show prints the counter.",
        },
        new(
            "show", "Shows the counter and how many increments were lost.", [], Counter.RoleName,
            _ => new MutexCommand.Show()),
        new(
            "add", "Increments the counter once from one node, inside the critical section.", [], MutexProcess.RoleName,
            _ => new MutexCommand.Add()),
        new(
            "enter", "Enters the critical section and stays inside; answers when it is in.", [], MutexProcess.RoleName,
            _ => new MutexCommand.Enter())
        {
            WhenLate = node => $"It is still waiting: {palette} status shows for whom, and {palette} leave --node {node} cancels the request.",
        },
        new(
            "leave", "Leaves the critical section again, or stops waiting for it.", [], MutexProcess.RoleName,
            _ => new MutexCommand.Leave()),
    ];

    private static int NumberOf(Map<string, string> given, string name, int max) =>
        int.TryParse(given.Find(name), out var number) && number >= 1 && number <= max
            ? number
            : throw new FormatException($"{name} must be a whole number from 1 to {max}, not '{given.Find(name)}'.");
}
