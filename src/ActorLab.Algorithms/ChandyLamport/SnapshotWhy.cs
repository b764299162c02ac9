using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What an account recorded in a turn, read from its states.</summary>
internal static class SnapshotWhy
{
    public static string? Of(Happening turn)
    {
        if (turn is not { Before: AccountState before, After: AccountState after }
            || turn.Input is not Input.Deliver({ Node: var channel }, var message))
        {
            return null;
        }

        var (earlier, parts) = (before.Disk.Parts, after.Disk.Parts);
        var markers = turn.Sent<BankMessage.Marker>() is null ? "sends no marker" : "sends markers";
        return message switch
        {
            BankMessage.Marker(var id) when parts.Find(id) is { } part && !part.Open.Contains(channel) => earlier.ContainsKey(id)
                ? $"closes this channel for {id}, with {part.Channels.Find(channel).Sum()} recorded in it (3.2)"
                : $"its first marker of {id}: it records a balance of {part.State}, closes this channel, and {markers} (3.2)",
            BankMessage.Transfer(var amount) when earlier.Values.Any(part => part.Open.Contains(channel)) =>
                $"{amount} comes after it recorded its state but before this channel's marker, "
                + (earlier == parts ? "yet it does not record that" : "so it was in the channel (3.2)"),
            Invoke when parts.Keys.Except(earlier.Keys).ToList() is [var id] =>
                $"records a balance of {parts[id].State} for {id}, and {markers} (3.2)",
            _ => null,
        };
    }
}
