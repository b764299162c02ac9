using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using ActorLab.Seeded;
using ActorLab.Specs.Seeded;

namespace ActorLab.Specs.Applications;

/// <summary>Real processes reach nothing outside the lab unless it is allowed. All that they aim at here is a mock of the test's.</summary>
[Trait("Tier", "CI")]
public sealed class ReachSpecs : IDisposable
{
    private static readonly string[] Files = ["dated", "deleted", "kept", "moved"];

    private readonly Workplace _here = new();
    private readonly string _real;

    public ReachSpecs() => _real = Directory.CreateDirectory(Path.Combine(_here.Folder, "real")).FullName;

    [ConfinedFact]
    public async Task By_default_no_server_or_file_is_reached_and_each_refusal_has_its_switch()
    {
        using var mocks = new Mocks(_real);
        var before = StateOfFiles();

        var output = await Test(0, "Program", "--arg=reaches", $"--env=PORT={mocks.Port}");

        Assert.Equal(before, StateOfFiles());
        Assert.Equal((false, false, false), mocks.WereReached);
        var printed = Regex.Matches(output, @"--allow (\S+)").Select(match => match.Groups[1].Value.Replace("127.0.0.1", "localhost"));
        string[] expected = [$"localhost:{mocks.Port}", .. Files.Concat(["made", "socket"]).Select(name => $"{_real}/{name}")];
        Assert.Equal(expected.Order(StringComparer.Ordinal), printed.Distinct().Order(StringComparer.Ordinal));
    }

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task What_is_allowed_is_reached_and_nothing_beside_it()
    {
        using var mocks = new Mocks(_real);

        await Test(
            0, "Program", "--arg=reaches", $"--env=PORT={mocks.Port}", $"--allow=localhost:{mocks.Port}", "--allow=real/kept",
            "--allow=real/socket", "--allow=real/made/later", "--refuse-connections");

        Assert.Equal((true, true, true), mocks.WereReached);
        Assert.Contains("changed", await File.ReadAllTextAsync($"{_real}/kept"), StringComparison.Ordinal);
        Assert.True(Directory.Exists($"{_real}/made"));
        Assert.All(Files, name => Assert.True(File.Exists($"{_real}/{name}"), name));
    }

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task Writes_that_are_lost_after_a_refusal_are_undecided() => Assert.Matches(
        $"is lost.* A refusal may have caused that.*--allow {_real} ", (await Test(3, "InFiles")).ReplaceLineEndings(" "));

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task A_description_allows_a_folder()
    {
        await Test(0, "InAllowedFiles");
        Assert.NotEmpty(Directory.GetFiles(_real));
    }

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task A_start_that_fails_after_a_refusal_is_undecided() =>
        Assert.Contains($"--allow {_real}/needed", await Test(3, "Program", "--arg=needs-file"), StringComparison.Ordinal);

    [ConfinedFact]
    [Trait("Tier", "Weekly")]
    public async Task A_journal_as_configured_needs_no_further_switch()
    {
        var output = await Test(0, "Idle", "--arg=own-journal", "--journal=as-configured");
        Assert.DoesNotContain("--allow", output, StringComparison.Ordinal);
        Assert.True(File.Exists($"{_real}/n1.db"));
    }

    [Theory]
    [InlineData("", "cannot be allowed")]
    [InlineData("localhost:99999", "cannot be allowed")]
    [InlineData("5432", "cannot be allowed")]
    [InlineData("real", "allow ./real for the path")]
    public async Task What_is_not_clearly_an_address_or_a_path_is_bad_input(string given, string words) =>
        Assert.Contains(words, await Test(2, "Program", "--allow", given), StringComparison.Ordinal);

    public void Dispose() => _here.Dispose();

    private Task<string> Test(int exit, string description, params string[] more) => _here.Lab(
        exit, ["test", "--app", $"{Apps.Stores}#{description}", "--faults=none", "--time=2s", $"--env=REAL={_real}", .. more]);

    private List<string> StateOfFiles() =>
    [
        .. new DirectoryInfo(_real).GetFileSystemInfos().Select(one => $"{one.Name} {one.LastWriteTimeUtc:O} {(one as FileInfo)?.Length}")
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Servers for TCP and UDP on one port of loopback, a Unix socket, and some files.</summary>
    private sealed class Mocks : IDisposable
    {
        private readonly TcpListener _tcp = new(IPAddress.Loopback, 0);
        private readonly Socket _unix = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        private readonly UdpClient _udp;

        public Mocks(string folder)
        {
            _tcp.Start();
            _udp = new UdpClient(new IPEndPoint(IPAddress.Loopback, Port));
            _unix.Bind(new UnixDomainSocketEndPoint($"{folder}/socket"));
            _unix.Listen();
            Array.ForEach(Files, name => File.WriteAllText($"{folder}/{name}", "original"));
        }

        public int Port => ((IPEndPoint)_tcp.LocalEndpoint).Port;

        public (bool Tcp, bool Udp, bool Unix) WereReached => (_tcp.Pending(), _udp.Available > 0, _unix.Poll(0, SelectMode.SelectRead));

        public void Dispose()
        {
            _tcp.Dispose();
            _udp.Dispose();
            _unix.Dispose();
        }
    }

    private sealed class ConfinedFactAttribute : FactAttribute
    {
        public ConfinedFactAttribute() => Skip = ConfinedStart.IsPossible ? null : "needs Linux 5.5 on x64, with seccomp's notifications";
    }
}
