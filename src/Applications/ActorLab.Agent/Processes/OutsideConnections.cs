using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorLab.Agent;

/// <summary>
/// Notes the names that this process looks up. Where Linux does not confine the process, it also refuses .NET's connections that leave the
/// lab. Before .NET connects a socket, it writes an event with the address, and then asks the listeners of activities, on the same thread.
/// Only such a listener's exception reaches the caller.
/// </summary>
internal sealed class OutsideConnections : EventListener
{
    private const string Sockets = "System.Net.Sockets";
    private const int MaxKnown = 1_000;

    [ThreadStatic]
    private static string? _connecting;

    [ThreadStatic]
    private static bool _isTrial;

    private static readonly ConcurrentDictionary<string, bool> Told = [];

    private readonly ProcessAgent _node;

    private OutsideConnections(ProcessAgent node) => _node = node;

    public static void Watch(ProcessAgent node)
    {
        ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Experimental.System.Net.NameResolution",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = lookup => LookedUp(lookup, node.Notes),
        });
        if (node.Config.IsConfined)
        {
            return;
        }

        var watch = new OutsideConnections(node);
        ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = source => source.Name == $"Experimental.{Sockets}",
            Sample = (ref _) => watch.Connecting(),
        });
        if (!SeesConnections())
        {
            AgentEvent.Refuse($".NET {Environment.Version} lacks the event ConnectStart or the activities of Experimental.{Sockets}, "
                + "so the lab cannot refuse its connections: use a newer ActorLab.");
        }
    }

    /// <param name="text">Such as <c>InterNetwork:16:{0,80,127,0,0,1,0,0,0,0,0,0,0,0}</c>. The first two bytes are left out.</param>
    internal static EndPoint Parse(string text)
    {
        var parts = text.Split([':', '{', ',', '}'], StringSplitOptions.RemoveEmptyEntries);
        var bytes = parts.Skip(2).Select(part => byte.Parse(part, CultureInfo.InvariantCulture)).ToArray();
        var address = parts[0] switch
        {
            nameof(AddressFamily.InterNetwork) => new IPAddress(bytes.AsSpan(2, 4)),
            nameof(AddressFamily.InterNetworkV6) => new IPAddress(bytes.AsSpan(6, 16)),
            _ => null,
        };
        if (address is not null)
        {
            return new IPEndPoint(address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address, (bytes[0] << 8) | bytes[1]);
        }

        return new OtherAddress(parts[0] == nameof(AddressFamily.Unix) ? System.Text.Encoding.UTF8.GetString(bytes).Trim('\0') : text);
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == Sockets)
        {
            EnableEvents(eventSource, EventLevel.Informational);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData is { EventName: "ConnectStart", Payload: [string address] })
        {
            _connecting = address;
        }
    }

    /// <summary>Connects to a listener of its own, and sees whether that can be refused.</summary>
    private static bool SeesConnections()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        using var client = new TcpClient(AddressFamily.InterNetwork);
        listener.Start();
        _isTrial = true;
        try
        {
            client.Connect((IPEndPoint)listener.LocalEndpoint);
            return false;
        }
        catch (SocketException)
        {
            return true;
        }
        finally
        {
            _isTrial = false;
        }
    }

    private static void LookedUp(Activity lookup, ReachNotes notes)
    {
        if (lookup.GetTagItem("dns.question.name") is not string host || IPAddress.TryParse(host, out _))
        {
            return;
        }

        if (lookup.GetTagItem("dns.answers") is string[] addresses)
        {
            Array.ForEach(addresses, address => notes.AddName(address, host));
        }
        else if (IsNew(host))
        {
            AgentEvent.Tell(
                AgentEventKind.Warning, AgentEvent.Outside,
                $"The application looks for the host {host}, which is outside the lab and was not found.");
            AgentEvent.Tell(AgentEventKind.ReachedOut, host);
        }
    }

    private static bool IsNew(string address) => Told.Count < MaxKnown && Told.TryAdd(address, true);

    private ActivitySamplingResult Connecting()
    {
        var target = _connecting is null ? null : Parse(_connecting);
        _connecting = null;
        if (_isTrial && target is not null)
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }

        if (target is null || _node.MayReach(target))
        {
            return ActivitySamplingResult.None;
        }

        var shown = target is IPEndPoint ip ? _node.Notes.Shown(ip) : $"{target}";
        if (IsNew(shown))
        {
            AgentEvent.Tell(AgentEventKind.Denied, shown, nameof(Reach.Connection));
        }

        throw new SocketException((int)SocketError.ConnectionRefused, $"The lab refuses the connection to {shown}");
    }

    private sealed class OtherAddress(string text) : EndPoint
    {
        public override string ToString() => text;
    }
}
