using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>The commands of the lock service.</summary>
internal static class LeaseOperations
{
    private const int MaxDelaySeconds = 600;

    private static readonly OperationParameter Text = new("text", "the new content of the file", 1_024, Example: "hello");

    private static readonly OperationParameter After = new("after", "seconds between the check of the lease and the write", 8, Optional: true)
    {
        Range = (0, MaxDelaySeconds),
    };

    public static Seq<OperationKind> All { get; } =
    [
        Waiting(new("acquire", "Waits for the lock, and renews its lease from then on.", [], LockClient.RoleName, _ => new LeaseCommand.Acquire())),
        new("write", "Checks that the node holds the lock, then writes the file with its token.", [Text, After], LockClient.RoleName,
            given => new LeaseCommand.Save(TextOf(given), DelayOf(given)))
        {
            WhenLate = _ => "The write is repeated until the file server on the first node answers: lease show has the result.",
        },
        new("release", "Gives up the lock, or stops waiting for it.", [], LockClient.RoleName, _ => new LeaseCommand.Release()),
        Waiting(new("update", "Takes the lock, writes the file and releases the lock.", [Text], LockClient.RoleName, given => new LeaseCommand.Acquire(TextOf(given)))),
        new("show", "Shows the file and the last writes that reached its server.", [], FileServer.RoleName, _ => new LeaseCommand.Read()),
    ];

    private static OperationKind Waiting(OperationKind kind) => kind with
    {
        Limit = TimeSpan.FromSeconds(30),
        WhenLate = node => $"It keeps trying: lease status shows the holder, and lease release --node {node} stops the wait.",
    };

    private static string TextOf(Map<string, string> given) => given.Find(Text.Name) ?? throw new FormatException("Give the text to write, such as hello.");

    private static TimeSpan DelayOf(Map<string, string> given) =>
        int.TryParse(given.FindOr(After.Name, "0"), out var seconds) && seconds is >= 0 and <= MaxDelaySeconds
            ? TimeSpan.FromSeconds(seconds)
            : throw new FormatException($"after must be a whole number of seconds from 0 to {MaxDelaySeconds}, not '{given[After.Name]}'.");
}
