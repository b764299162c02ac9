using System.Net;
using System.Net.NetworkInformation;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;

namespace ActorLab.Seeded;

/// <summary>The names and addresses of hosts, and the certificates that vouch for them.</summary>
internal static class NameHooks
{
    private const string Cards = "System.Net.NetworkInformation";

    private static SimulatedNetwork Network => SimulatedNetwork.Current;

    [Hook(DotNetInternals.HostName)]
    [Hook("System.Environment", "get_MachineName()")]
    public static string HostName() => World.Current.Process.Name;

    /// <summary>As on a real machine, a host's own name gives several addresses.</summary>
    [Hook(DotNetInternals.LookUpName)]
    public static SocketError LookUpName(
        string name, bool justAddresses, AddressFamily family, out string host, out string[] aliases, out IPAddress[] found, out int error)
    {
        host = name.Length == 0 ? HostName() : name;
        Network.NoteCaller(host, port: null);
        var address = IPAddress.TryParse(name, out var literal) ? literal : Network.Resolve(name);
        IPAddress[] all = host == HostName() ? [address, new([.. address.GetAddressBytes()[..3], 254])] : [address];
        found = Array.FindAll(all, one => family == AddressFamily.Unspecified || one.AddressFamily == family);
        aliases = [];
        error = 0;
        return found.Length > 0 ? SocketError.Success : SocketError.HostNotFound;
    }

    /// <summary>.NET would not look up a name that ends in <c>.invalid</c>, but such names stand for hosts that the lab replaces.</summary>
    [Hook(DotNetInternals.RefuseInvalidName)]
    public static bool RefuseInvalidName(string name, out SocketException? error)
    {
        error = null;
        return false;
    }

    [Hook(DotNetInternals.LookUpAddress)]
    public static string? LookUpAddress(IPAddress address, out SocketError error, out int code)
    {
        var name = Network.NameOf(address);
        error = name is null ? SocketError.HostNotFound : SocketError.Success;
        code = 0;
        return name;
    }

    /// <summary>.NET queues the lookups of one name in a static table, where that of a killed process would block all later ones.</summary>
    [Hook(DotNetInternals.LookUpAsync)]
    public static Task LookUpAsync(
        string name, bool justParse, bool throwOnAny, bool justAddresses, AddressFamily family, CancellationToken stopped)
    {
        Network.NoteCaller(name, port: null);
        return justAddresses ? Task.Run(() => Dns.GetHostAddresses(name, family), stopped)
            : justParse && IPAddress.TryParse(name, out var literal)
                ? Task.FromResult(new IPHostEntry { HostName = name, Aliases = [], AddressList = [literal] })
            : Task.Run(() => Dns.GetHostEntry(name, family), stopped);
    }

    /// <summary>The user's code is on the stack here, but no longer when the client connects.</summary>
    [Hook("System.Net.Http.HttpMessageInvoker", "SendAsync(HttpRequestMessage,CancellationToken)", "System.Net.Http", IsBefore = true)]
    [Hook("System.Net.Http.HttpMessageInvoker", "Send(HttpRequestMessage,CancellationToken)", "System.Net.Http", IsBefore = true)]
    public static void Request(object client, ref HttpRequestMessage? request, ref CancellationToken stopped)
    {
        // The timer that cleans the pool of a dropped client would stop whenever the real collector happens to run.
        World.Current.Process.ReleaseAtEnd(() => GC.KeepAlive(client));
        if (request?.RequestUri is { IsAbsoluteUri: true } url)
        {
            Network.NoteCaller(url.IdnHost, url.Port);
        }
    }

    /// <summary>The library that connects to a name is on the stack here, but no longer once the name is resolved.</summary>
    [Hook("System.Net.Sockets.Socket", "ConnectAsync(SocketAsyncEventArgs)", "System.Net.Sockets", IsBefore = true)]
    public static void ConnectByEvent(object socket, ref SocketAsyncEventArgs? call) => Network.NoteClient(call?.RemoteEndPoint);

    /// <inheritdoc cref="ConnectByEvent"/>
    [Hook("System.Net.Sockets.Socket", "ConnectAsync(EndPoint,CancellationToken)", "System.Net.Sockets", IsBefore = true)]
    public static void ConnectByTask(object socket, ref EndPoint? to, ref CancellationToken stopped) => Network.NoteClient(to);

    [Hook($"{Cards}.NetworkInterface", "GetAllNetworkInterfaces()", Cards)]
    public static NetworkInterface[] Interfaces() =>
        [new SimulatedInterface(IPAddress.Loopback), new SimulatedInterface(Network.HostNamed(HostName()).Address)];

    [Hook($"{Cards}.NetworkInterface", "GetIsNetworkAvailable()", Cards)]
    public static bool IsNetworkAvailable() => true;

    /// <summary>The addresses never change, and waiting for that would take a real socket.</summary>
    [Hook($"{Cards}.NetworkChange", "add_NetworkAddressChanged(NetworkAddressChangedEventHandler)", Cards)]
    [Hook($"{Cards}.NetworkChange", "add_NetworkAvailabilityChanged(NetworkAvailabilityChangedEventHandler)", Cards)]
    public static void OnNetworkChange(Delegate handler)
    {
    }

    /// <summary>The lab's own certificate is trusted for every name. Any other is checked without asking the network.</summary>
    [Hook(DotNetInternals.VerifyCertificate)]
    public static SslPolicyErrors Verify(
        object? session, X509Chain chain, X509Certificate2 certificate, bool checksName, bool isServer, string? host)
    {
        using var outside = new HookSwitch.Off();
        if (certificate.Subject == SimulatedNetwork.TrustedSubject)
        {
            return SslPolicyErrors.None;
        }

        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        return (chain.Build(certificate) ? SslPolicyErrors.None : SslPolicyErrors.RemoteCertificateChainErrors)
            | (checksName && (host is null || !certificate.MatchesHostname(host)) ? SslPolicyErrors.RemoteCertificateNameMismatch : 0);
    }
}
