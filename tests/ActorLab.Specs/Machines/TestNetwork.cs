using System.ComponentModel;
using System.Diagnostics;
using ActorLab.Specs.Processes;

namespace ActorLab.Specs.Machines;

/// <summary>A spec that needs a <see cref="TestNetwork"/>, and is skipped with the reason where none can be made.</summary>
public class NetworkFactAttribute : FactAttribute
{
    private static readonly Lazy<bool> IsAllowed = new(() =>
    {
        const string trial = "ip netns add $0 && { ip -n $0 link add name hub type bridge && ip netns exec $0 nft add table ip t && curl -V; ok=$?; ip netns del $0; exit $ok; }";
        try
        {
            using var process = Process.Start(
                new ProcessStartInfo("sh", ["-c", trial, $"actorlab-{Guid.NewGuid():n}"]) { RedirectStandardOutput = true, RedirectStandardError = true })!;
            process.WaitForExit();
            return process.ExitCode == 0;
        }
        catch (Win32Exception)
        {
            return false;
        }
    });

    public NetworkFactAttribute() =>
        Skip = IsAllowed.Value ? null : "Network namespaces cannot be used here: this spec needs root on Linux, iproute2, nftables and curl.";
}

/// <summary>
/// Hosts in network namespaces of their own, on a bridge in yet another one. Nothing touches the interfaces or the firewall of
/// the real machine, and nothing can reach it.
/// </summary>
internal sealed class TestNetwork : IAsyncDisposable
{
    private readonly string _hub = $"actorlab-{Guid.NewGuid():n}";
    private readonly List<string> _namespaces = [];
    private readonly List<TestHost> _hosts = [];

    public string Folder { get; } = LabProcess.NewFolder();

    public async Task<TestHost> Add(string name, string address)
    {
        if (_namespaces.Count == 0)
        {
            await Make(_hub);
            await Ip($"-n {_hub} link add name hub up type bridge");
        }

        var space = $"{_hub}-{name}";
        await Make(space);
        await Ip($"-n {_hub} link add name to-{name} up master hub type veth peer name eth0 netns {space}");
        await Ip($"-n {space} address add {address}/24 dev eth0");
        await Ip($"-n {space} link set eth0 up");
        await Ip($"-n {space} link set lo up");
        _hosts.Add(new TestHost(name, address, space, Directory.CreateDirectory(Path.Combine(Folder, name)).FullName));
        return _hosts[^1];
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_hosts.Select(host => host.PowerOff()));
        foreach (var space in _namespaces)
        {
            await Ip($"netns del {space}");
        }

        Directory.Delete(Folder, recursive: true);
    }

    private static Task<string> Ip(string arguments) => new HostProcess(new ProcessStartInfo("ip", arguments)).Output();

    private async Task Make(string space)
    {
        await Ip($"netns add {space}");
        _namespaces.Add(space);
    }
}
