using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Broadcast;

/// <summary>What each process has delivered, and what it holds back.</summary>
internal static class BroadcastFigures
{
    private const int MaxPlaces = 6, MaxHeld = 4;

    public static Illustration For(Rung rung) => new()
    {
        Facts = FactsOf,
        Card = state => state is BroadcastState { Disk: var disk }
            ? new(("delivered", $"{disk.Delivered}"), ("unconfirmed", $"{disk.Owed.Values.Sum(owed => owed.Count)}"))
            {
                Face = "",
                Row = "delivered",
                Queue = [.. disk.Early.Values.Concat(disk.Waiting.Values).Concat(disk.Unordered.Values)
                    .Select(packet => new Box(TextOf(packet), Ink.Warn))],
            }
            : null,
        Layout = StageLayout.Columns,
        Figures = run => [DeliveriesIn(run, rung)],
        Label = message => message switch
        {
            BroadcastMessage.Data data => $"{data.Packet}",
            BroadcastMessage.Resend resend => $"again: {string.Join(", ", resend.Packets)}",
            BroadcastMessage.Confirm confirm => $"has {string.Join(", ", confirm.Ids)}",
            _ => null,
        },
        IsPlumbing = message => message is BroadcastMessage.Confirm,
    };

    public static string TextOf(Packet packet) => packet.Content is Content.Post post ? SafeText.Shorten(post.Text, 16) : $"{packet}";

    private static Grid DeliveriesIn(RunSoFar run, Rung rung)
    {
        var processes = run.All<BroadcastState>();
        var nodes = processes.Select(process => process.Node).ToSet();
        var end = processes.Select(process => process.State.Disk.Delivered).Append(1).Max();
        var places = Enumerable.Range(Math.Max(0, end - MaxPlaces), Math.Min(end, MaxPlaces)).ToList();
        var rows = processes.Select(process => Seq.Of<Box>(
        [
            run.NameOf(process.Node),
            .. places.Select(place => BoxAt(place, process.State.Disk, nodes)),
            HeldBy(process.State.Disk),
        ]));
        return new Grid(
            "Deliveries", RuleOf(rung), [["", .. places.Select(place => new Box($"delivery {place + 1}")), "held back"], .. rows]);
    }

    private static Box BoxAt(int place, BroadcastDisk disk, Set<NodeId> nodes)
    {
        var index = place - (disk.Delivered - disk.Recent.Count);
        if (index < 0 || index >= disk.Recent.Count)
        {
            return "";
        }

        var post = disk.Recent[index];
        return new Box($"{TextOf(post)}\nfrom {post.Id.Origin}", Box.InkOf(nodes.CountBefore(post.Id.Origin)));
    }

    private static Box HeldBy(BroadcastDisk disk)
    {
        var lines = disk.Early.Values.Select(packet => $"{TextOf(packet)}: follows a gap from {packet.Id.Origin}")
            .Concat(disk.Waiting.Values.Select(packet => $"{TextOf(packet)}: needs {packet.Past}"))
            .Concat(disk.Unordered.Values.Select(packet => $"{TextOf(packet)}: not called yet")).Take(MaxHeld).ToList();
        return lines.Count == 0 ? "" : new Box(string.Join('\n', lines), Ink.Warn, IsDashed: true);
    }

    private static string RuleOf(Rung rung) => rung switch
    {
        Rung.BestEffort => "Best effort: a process delivers a message when it arrives. Only its origin sends it, and may die halfway.",
        Rung.Reliable => "Reliable: a process relays a message and delivers it at once. All get the same messages, in any order.",
        Rung.Fifo => "FIFO: a message is held back until the earlier ones from its origin are delivered. Origins may mix in any order.",
        Rung.Causal => "Causal: a message carries how many messages its origin had delivered from each process. "
            + "It is held back until the receiver has delivered as many.",
        _ => "Total order: a message is held back until the sequencer, n1, calls it. So each column has only one message.",
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        BroadcastState { Disk: var disk } =>
        [
            .. HeldBy(disk).Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(held => $"holds back {held}"),
            $"has {Counted.Of(disk.Owed.Values.Sum(owed => owed.Count), "unacknowledged packet")}",
        ],
        _ => [],
    };
}
