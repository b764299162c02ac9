using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>Turns the lines that one process prints into messages. Of each kind of mistake it tells the first.</summary>
internal sealed class NodeOutput(Party node, Router router, ClientDesk clients, Action<Mishap> note)
{
    public const int MaxLineBytes = 16 << 20;

    /// <summary>So many messages in <see cref="FloodMicros"/>, with next to none coming in, are a loop that never waits.</summary>
    private const int FloodMessages = 100_000;

    private const long FloodMicros = 5_000_000;
    private const int FloodRatio = 1_000;

    private readonly HashSet<string> _told = [];
    private (long Since, int Sent, long Received) _window;
    private long _received;
    private bool _isFlooding;

    /// <summary>Counts a message that the process is given. Any thread may call it.</summary>
    public void Received() => Interlocked.Increment(ref _received);

    public void Hear(ReadOnlySpan<byte> line)
    {
        if (Floods(line))
        {
            return;
        }

        Envelope read;
        try
        {
            read = Envelope.Parse(line);
        }
        catch (FormatException e)
        {
            Tell("syntax", MishapKind.Protocol, e.Message, line);
            return;
        }

        var (source, to) = (router.Find(read.Source), router.Find(read.Dest));
        if (to is null)
        {
            Tell(
                "dest", MishapKind.Protocol, $"to \"{SafeText.Shorten(read.Dest, 40)}\", which does not exist (there are {Known()})", line);
        }
        else if (source is null)
        {
            Tell(
                "src", MishapKind.Protocol, $"as \"{SafeText.Shorten(read.Source, 40)}\" (\"src\" is the node_id from init, {node})", line);
        }
        else
        {
            router.Send(node, source, to, read.Type, read.Body);
            if (to.Kind == PartyKind.Client && read.InReplyTo is { } request)
            {
                clients.Hear(to, request, read.Body);
            }
            else if (to.Kind == PartyKind.Client)
            {
                Tell("reply", MishapKind.Warning, "an answer that its client ignores (\"in_reply_to\" must be the request's msg_id)", line);
            }
        }
    }

    public void TooLong(ReadOnlySpan<byte> start) =>
        Tell("length", MishapKind.Protocol, $"a line of more than {MaxLineBytes >> 20} MiB, the limit of a message", start);

    /// <summary>While it lasts, lines are skipped, so that the other nodes keep their share of the router.</summary>
    private bool Floods(ReadOnlySpan<byte> line)
    {
        var (now, received) = (TraceRing.Now, Interlocked.Read(ref _received));
        if (now - _window.Since > FloodMicros)
        {
            (_window, _isFlooding) = ((now, 0, received), false);
        }

        if (++_window.Sent == FloodMessages && (received - _window.Received) * FloodRatio < FloodMessages)
        {
            _isFlooding = true;
            Tell("flood", MishapKind.Protocol, $"{FloodMessages:N0} lines within {FloodMicros / 1e6} s (does a loop never wait?)", line);
        }

        return _isFlooding;
    }

    private string Known()
    {
        var nodes = router.Parties.Where(one => one.Kind == PartyKind.Node).Select(one => one.Name).OrderBy(name => (name.Length, name))
            .ToList();
        var services = router.Parties.Where(one => one.Kind == PartyKind.Service).Select(one => one.Name).Order(StringComparer.Ordinal);
        return $"{(nodes.Count > 5 ? $"{nodes[0]} to {nodes[^1]}" : string.Join(", ", nodes))}, {string.Join(", ", services)} and the "
            + $"clients";
    }

    private void Tell(string mistake, MishapKind kind, string what, ReadOnlySpan<byte> line)
    {
        if (_told.Add(mistake))
        {
            note(new Mishap(kind, node.Name, $"{node} wrote {what}: {Envelope.Quote(line)}"));
        }
    }
}
