using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Tracing;
using System.Globalization;
using System.Net;
using System.Net.Sockets;

namespace ActorLab.Agent;

/// <summary>
/// Names each address outside the lab that this process connects to, and can refuse it. Before .NET connects a socket, it writes an event
/// with the address, and then asks the listeners of activities, on the same thread. Only such a listener's exception reaches the caller.
/// </summary>
internal sealed class OutsideConnections : EventListener
{
    private const string Sockets = "System.Net.Sockets";
    private const int MaxKnown = 1_000;

    [ThreadStatic]
    private static string? _connecting;

    [ThreadStatic]
    private static bool _isTrial;

    private readonly ConcurrentDictionary<string, string> _hostOf = [];
    private readonly ConcurrentDictionary<string, bool> _told = [];
    private readonly Func<EndPoint, string?, bool> _isOfLab;
    private readonly bool _refuses;

    private OutsideConnections(Func<EndPoint, string?, bool> isOfLab, bool refuses) => (_isOfLab, _refuses) = (isOfLab, refuses);

    /// <param name="isOfLab">Gets an address, and the name under which it was looked up.</param>
    /// <param name="refuses">Whether a connection to any other fails, as if nothing listened there.</param>
    public static void Watch(Func<EndPoint, string?, bool> isOfLab, bool refuses)
    {
        var watch = new OutsideConnections(isOfLab, refuses);
        ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = source => source.Name == $"Experimental.{Sockets}",
            Sample = (ref _) => watch.Connecting(),
        });
        ActivitySource.AddActivityListener(new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Experimental.System.Net.NameResolution",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = watch.LookedUp,
        });
        if (SeesConnections())
        {
            return;
        }

        var lack = $".NET {Environment.Version} lacks the event ConnectStart or the activities of Experimental.{Sockets}";
        if (refuses)
        {
            AgentEvent.Refuse($"{lack}, so the lab cannot refuse its connections: use a newer ActorLab.");
        }

        watch.Tell(null, $"{lack}, so the lab cannot warn of connections to the outside.");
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

    private ActivitySamplingResult Connecting()
    {
        var target = _connecting is null ? null : Parse(_connecting);
        var host = target is IPEndPoint ip ? _hostOf.GetValueOrDefault($"{ip.Address}") : null;
        _connecting = null;
        if (_isTrial && target is not null)
        {
            throw new SocketException((int)SocketError.ConnectionRefused);
        }

        if (target is null || _isOfLab(target, host))
        {
            return ActivitySamplingResult.None;
        }

        var shown = host is null ? $"{target}" : $"{host}:{((IPEndPoint)target).Port}";
        if (!_refuses)
        {
            Tell(shown, $"The application connects to {shown}, which is outside the lab. --refuse-connections would prevent that.");
            return ActivitySamplingResult.None;
        }

        Tell(shown, $"The lab refused the application's connection to {shown}.");
        throw new SocketException((int)SocketError.ConnectionRefused, $"The lab refuses the connection to {shown}");
    }

    private void LookedUp(Activity lookup)
    {
        if (lookup.GetTagItem("dns.question.name") is not string host || IPAddress.TryParse(host, out _))
        {
            return;
        }

        if (lookup.GetTagItem("dns.answers") is not string[] addresses)
        {
            Tell(host, $"The application looks for the host {host}, which is outside the lab and was not found.");
            return;
        }

        foreach (var address in addresses.Where(_ => _hostOf.Count < MaxKnown))
        {
            _hostOf[address] = host;
        }
    }

    private void Tell(string? address, string sentence)
    {
        if (_told.Count < MaxKnown && _told.TryAdd(sentence, true))
        {
            AgentEvent.Tell(AgentEventKind.Warning, AgentEvent.Outside, sentence);
            if (address is not null)
            {
                AgentEvent.Tell(AgentEventKind.ReachedOut, address);
            }
        }
    }

    private sealed class OtherAddress(string text) : EndPoint
    {
        public override string ToString() => text;
    }
}
