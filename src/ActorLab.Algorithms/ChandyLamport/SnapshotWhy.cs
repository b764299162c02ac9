using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What an account recorded in a turn, read from its states.</summary>
internal static class SnapshotWhy
{
    public static string? Of(Happening turn)
    {
        if (turn is not { Before: AccountState { Disk.Parts: var earlier }, After: AccountState { Disk.Parts: var parts } })
        {
            return null;
        }

        if (turn.Input is not Input.Deliver({ Node: var channel }, var message))
        {
            return parts.Where(part => earlier.Find(part.Key) is { } old && !HasState(old) && HasState(part.Value))
                .Select(part => $"only now records a balance of {part.Value.State} for {part.Key}").FirstOrDefault();
        }

        var markers = turn.Sent<BankMessage.Marker>() is null ? "sends no marker" : "sends markers";
        return message switch
        {
            BankMessage.Marker(var id) when parts.Find(id) is { } part && !part.Open.Contains(channel) => earlier.ContainsKey(id)
                ? $"closes this channel for {id}, with {part.Channels.Find(channel).Sum()} recorded in it (3.2)"
                : $"its first marker of {id}: it {Recording(part)}, closes this channel, and {markers} (3.2)",
            BankMessage.Transfer(var amount) when earlier.Values.Any(part => HasState(part) && part.Open.Contains(channel)) =>
                $"{amount} comes after it recorded its state but before this channel's marker, "
                + (earlier == parts ? "yet it does not record that" : "so it was in the channel (3.2)"),
            BankMessage.Transfer(var amount) when earlier != parts => $"{amount} comes after this channel's marker, yet it records that",
            Invoke when parts.Keys.Except(earlier.Keys).ToList() is [var id] => $"{Recording(parts[id])} for {id}, and {markers} (3.2)",
            _ => null,
        };

        // A part that waits for its own node has no balance yet.
        bool HasState(LocalSnapshot part) => !part.Open.Contains(turn.Where.Node);

        string Recording(LocalSnapshot part) => HasState(part) ? $"records a balance of {part.State}" : "records no balance yet";
    }
}
