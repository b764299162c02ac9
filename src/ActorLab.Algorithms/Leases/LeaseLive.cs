using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <summary>The lock service on the live page: what each client believes, and the writes that reached the file.</summary>
internal static class LeaseLive
{
    public static LiveForm Form { get; } = new()
    {
        Legend = "Each token has a colour. A dashed write has not been answered yet. The file lists its last writes, oldest first.",
        Rows = state => state switch
        {
            LockClientState client => [new StateRow("lock", [.. CellsOf(client)])],
            FileState file => [new StateRow("file", [.. file.Disk.Recent.Select(CellOf)]) { Note = $"highest token {file.Disk.Highest}" }],
            _ => [],
        },
        Caption = state => (state as LockClientState)?.Phase.ToString().ToLowerInvariant(),
        Moment = _ => "just got the lock",
        Describe = value => value switch
        {
            LeaseCommand.Acquire(var text) => text is null ? "acquire" : $"update {text}",
            LeaseCommand.Save save => $"write {save.Text}",
            LockRecord record => $"token {record.Token}",
            FileDisk file => file.Content?.Write.Text ?? "empty",
            _ => value as string,
        },
        Rate = 1,
        Explain = (property, world) => property == LeaseProperties.NoLateWrite && world.All<FileState>().First().State.Disk.Content is { } late
            ? $"{late.Writer} wrote with token {late.Write.Token} after a write with token {world.Observed(LeaseProperties.Newest)}"
            : null,
        Mutants =
        [
            new(LeaseMutants.All.Single(mutant => mutant.Name == "ignores-tokens"), nodes => $"clients={nodes - 1}",
                new LinkRule.Delay { Message = nameof(LeaseMessage.Write), From = new NodeId("n2"), By = TimeSpan.FromSeconds(2) },
                new LinkRule.Drop { Message = nameof(LeaseMessage.Swap), From = new NodeId("n2"), Probability = 0.5 }),
        ],
    };

    private static IEnumerable<StateCell> CellsOf(LockClientState client)
    {
        if (client.IsHolding)
        {
            yield return new StateCell($"token {client.Known.Token}", client.Known.Token);
        }

        if (client.Pending?.Message is { } write)
        {
            yield return new StateCell(TextOf(write), write.Token, IsPending: true);
        }
    }

    private static StateCell CellOf(Attempt attempt) => new(
        TextOf(attempt.Write) + (!attempt.IsAccepted ? " (rejected)" : attempt.IsLate ? " (late)" : ""), attempt.Write.Token, Detail: $"from {attempt.Writer}");

    private static string TextOf(LeaseMessage.Write write) => $"{write.Token}: {SafeText.Shorten(write.Text, 12)}";
}
