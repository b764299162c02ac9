using System.Net;
using System.Net.NetworkInformation;

namespace ActorLab.Seeded;

/// <summary>A host's loopback or its one network card, as programs see them that look for their own address.</summary>
internal sealed class SimulatedInterface(IPAddress address) : NetworkInterface
{
    public override string Id => Name;

    public override string Name => IsLoopback ? "lo" : "eth0";

    public override string Description => Name;

    public override OperationalStatus OperationalStatus => OperationalStatus.Up;

    public override NetworkInterfaceType NetworkInterfaceType => IsLoopback ? NetworkInterfaceType.Loopback : NetworkInterfaceType.Ethernet;

    public override long Speed => 1_000_000_000;

    public override bool IsReceiveOnly => false;

    public override bool SupportsMulticast => false;

    private bool IsLoopback => IPAddress.IsLoopback(address);

    public override bool Supports(NetworkInterfaceComponent networkInterfaceComponent) =>
        networkInterfaceComponent == NetworkInterfaceComponent.IPv4;

    public override PhysicalAddress GetPhysicalAddress() => new(IsLoopback ? new byte[6] : [2, 66, .. address.GetAddressBytes()]);

    public override IPInterfaceProperties GetIPProperties() => new Properties(address);

    private static PlatformNotSupportedException NotSimulated() => new("The simulation does not have this detail of a network card.");

    private sealed class Properties(IPAddress address) : IPInterfaceProperties
    {
        public override UnicastIPAddressInformationCollection UnicastAddresses => new Addresses([new Unicast(address)]);

        public override IPAddressCollection DnsAddresses => new NoAddresses();

        public override IPAddressCollection DhcpServerAddresses => new NoAddresses();

        public override IPAddressCollection WinsServersAddresses => new NoAddresses();

        public override GatewayIPAddressInformationCollection GatewayAddresses => new NoGateways();

        public override MulticastIPAddressInformationCollection MulticastAddresses => throw NotSimulated();

        public override IPAddressInformationCollection AnycastAddresses => throw NotSimulated();

        public override string DnsSuffix => "";

        public override bool IsDnsEnabled => true;

        public override bool IsDynamicDnsEnabled => false;

        public override IPv4InterfaceProperties GetIPv4Properties() => throw NotSimulated();

        public override IPv6InterfaceProperties GetIPv6Properties() => throw NotSimulated();
    }

    private sealed class Addresses(List<UnicastIPAddressInformation> all) : UnicastIPAddressInformationCollection
    {
        public override int Count => all.Count;

        public override UnicastIPAddressInformation this[int index] => all[index];

        public override IEnumerator<UnicastIPAddressInformation> GetEnumerator() => all.GetEnumerator();

        public override void CopyTo(UnicastIPAddressInformation[] array, int offset) => all.CopyTo(array, offset);
    }

    private sealed class NoGateways : GatewayIPAddressInformationCollection;

    private sealed class NoAddresses : IPAddressCollection
    {
        public override int Count => 0;

        public override IEnumerator<IPAddress> GetEnumerator() => Enumerable.Empty<IPAddress>().GetEnumerator();

        public override void CopyTo(IPAddress[] array, int offset)
        {
        }
    }

    private sealed class Unicast(IPAddress address) : UnicastIPAddressInformation
    {
        public override IPAddress Address => address;

        public override IPAddress IPv4Mask => new([255, 0, 0, 0]);

        public override int PrefixLength => 8;

        public override bool IsDnsEligible => true;

        public override bool IsTransient => false;

        public override long AddressPreferredLifetime => throw NotSimulated();

        public override long AddressValidLifetime => throw NotSimulated();

        public override long DhcpLeaseLifetime => throw NotSimulated();

        public override DuplicateAddressDetectionState DuplicateAddressDetectionState => throw NotSimulated();

        public override PrefixOrigin PrefixOrigin => throw NotSimulated();

        public override SuffixOrigin SuffixOrigin => throw NotSimulated();
    }
}
