using System.Net;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Lab;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Tests.Machines;

/// <summary>Who gets into a lab, over real TLS on loopback.</summary>
public sealed class JoinTests : IAsyncLifetime, IMachineEvents
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    private readonly string _root = Directory.CreateTempSubdirectory("lab-join-").FullName;
    private readonly List<Guest> _guests = [];
    private readonly DataFolder _folder;
    private MachineDoor _door;

    public JoinTests()
    {
        _folder = DataFolder.Open(Path.Combine(_root, "lab"), new LabShape(3, "sqlite"), fresh: false);
        _door = new MachineDoor(_folder, AlgorithmIndex.Known, AnyPort, this);
    }

    private static IPEndPoint AnyPort => new(IPAddress.Loopback, 0);

    public Task InitializeAsync() => _door.Open();

    public async Task DisposeAsync()
    {
        await _door.DisposeAsync();
        foreach (var guest in _guests)
        {
            await guest.Port.DisposeAsync();
            guest.Folder.Dispose();
        }

        _folder.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Fact]
    public async Task A_code_admits_one_machine_under_a_name_of_its_own()
    {
        var (first, second, bob) = (_door.Invitations.Issue(), _door.Invitations.Issue(), NewGuest());
        await Join(NewGuest(), "ada", first);

        await Refused("does not know this machine", Join(bob, "bob", null));
        await Refused("code is wrong", Join(bob, "bob", JoinCode.New()));
        await Refused("already been used", Join(bob, "bob", first));
        await Refused("already has a machine named ada", Join(bob, "ada", second));
        await Refused("already has a machine named console", Join(bob, "console", second));
        Assert.Null(bob.Folder.LabFingerprint);

        await Join(bob, "bob", second);
        Assert.Equal(["ada", "bob"], _door.Machines.Select(machine => machine.Name));
    }

    [Fact]
    public async Task A_machine_rejoins_a_restarted_lab_by_its_certificate()
    {
        var ada = NewGuest();
        await Join(ada, "ada", _door.Invitations.Issue());
        await _door.DisposeAsync();
        _door = new MachineDoor(_folder, AlgorithmIndex.Known, AnyPort, this);
        await _door.Open();

        await Join(ada, "ada", null);
        await Refused("joined as ada", Join(ada, "bob", null));
    }

    [Fact]
    public async Task A_forgotten_machine_needs_a_new_code()
    {
        var (ada, code) = (NewGuest(), _door.Invitations.Issue());
        await Join(ada, "ada", code);
        await _door.Forget("ada");

        await Refused("code is wrong", Join(ada, "ada", code));
        await Join(ada, "ada", _door.Invitations.Issue());
    }

    [Fact]
    public async Task The_lab_refuses_a_request_without_a_proof_or_of_another_version()
    {
        var (ada, lab) = (NewGuest(), MachineIdentity.FingerprintOf(MachineIdentity.In(_folder.Root)));
        using var http = ada.Port.ClientOf(_door.EndPoint, shown => shown == lab);
        var request = new JoinRequest("ada", LabVersion.WithBuild(AlgorithmIndex.Known), ada.Port.EndPoint.Port, 1, null);

        await Refused("code is wrong", Send(request));
        await Refused("this machine has 0.0.1", Send(request with { Version = "0.0.1", Proof = _door.Invitations.Issue().MachineProof(lab, ada.Port.Fingerprint) }));
        Assert.Empty(_door.Machines);

        Task Send(JoinRequest sent) => http.Call<JoinReply>("join", sent, Limit, CancellationToken.None);
    }

    [Fact]
    public async Task A_machine_does_not_trust_a_lab_that_cannot_prove_the_code()
    {
        var (ada, other) = (NewGuest(), NewGuest());
        await other.Port.Serve(_ => true, 1_000, routes =>
        {
            routes.MapCall("/known", (string _, HttpContext _) => Task.FromResult(true));
            routes.MapCall("/join", (JoinRequest request, HttpContext _) => Task.FromResult(new JoinReply(request.Proof)));
        });

        await Refused("not the lab that made this code", new LabMembership(
            AlgorithmIndex.Known, other.Port.EndPoint, "ada", ada.Port, ada.Folder, JoinCode.New).Join(CancellationToken.None));
        Assert.Null(ada.Folder.LabFingerprint);
    }

    [Fact]
    public async Task A_port_answers_only_the_certificate_that_it_trusts()
    {
        var (agent, console, stranger) = (NewGuest().Port, NewGuest().Port, NewGuest().Port);
        await agent.Serve(shown => shown == console.Fingerprint, 1_000, routes => routes.MapCall("/echo", (int number, HttpContext _) => Task.FromResult(number)));

        Assert.Equal(7, await Echo(console, expects: agent));
        await Assert.ThrowsAsync<MachineSilent>(() => Echo(stranger, expects: agent));
        await Assert.ThrowsAsync<MachineSilent>(() => Echo(console, expects: stranger));

        async Task<int> Echo(MachinePort from, MachinePort expects)
        {
            using var http = from.ClientOf(agent.EndPoint, shown => shown == expects.Fingerprint);
            return await http.Call<int>("echo", 7, Limit, CancellationToken.None);
        }
    }

    [Fact]
    public void A_code_expires_and_its_proof_fits_one_pair_of_certificates()
    {
        var clock = new SetClock();
        var invitations = new Invitations("lab", clock);
        var code = JoinCode.Parse($"{invitations.Issue()}".ToUpperInvariant());

        Assert.Throws<BadInput>(() => invitations.Redeem(code.MachineProof("other", "ada"), "ada"));
        Assert.Throws<BadInput>(() => invitations.Redeem(code.MachineProof("lab", "ada"), "other"));
        clock.Now += Invitations.Lifetime + TimeSpan.FromSeconds(1);
        Assert.Contains("expired", Assert.Throws<BadInput>(() => invitations.Redeem(code.MachineProof("lab", "ada"), "ada")).Message);
    }

    [Theory]
    [InlineData("join", "needs the lab's address")]
    [InlineData("join 127.0.0.1:70000", "needs the lab's address")]
    [InlineData("join 127.0.0.1 --code abc", "not a join code")]
    [InlineData("join 127.0.0.1 --name ../x", "cannot name a machine")]
    [InlineData("up --listen 203.0.113.77", "does not have the address 203.0.113.77")]
    [InlineData("up --listen ::1", "neither an IPv4 address")]
    [InlineData("up --spread", "--spread needs --listen")]
    [InlineData("up --console-only", "needs --spread")]
    [InlineData("simulate raft --spread", "add --runs")]
    [InlineData("mutants", "add --spread")]
    public async Task Bad_input_gets_a_sentence(string line, string sentence)
    {
        var error = new StringWriter();
        Assert.Equal(ExitCode.BadInput, await LabCommandLine.Run([.. line.Split(' '), $"--data={_folder.Root}"], error));
        Assert.Contains(sentence, $"{error}");
    }

    void IMachineEvents.PresenceChanged(JoinedMachine machine)
    {
    }

    void IMachineEvents.LostProcesses(string[] nodes)
    {
    }

    void IMachineEvents.Warn(string sentence)
    {
    }

    private static async Task Refused(string why, Task joining) => Assert.Contains(why, (await Assert.ThrowsAsync<BadInput>(() => joining)).Message);

    private Task Join(Guest guest, string name, JoinCode? code) =>
        new LabMembership(AlgorithmIndex.Known, _door.EndPoint, name, guest.Port, guest.Folder, () => code).Join(CancellationToken.None);

    private Guest NewGuest()
    {
        var folder = new AgentFolder(Path.Combine(_root, $"{_guests.Count}"));
        _guests.Add(new Guest(folder, new MachinePort(AnyPort, folder.Certificate)));
        return _guests[^1];
    }

    private sealed record Guest(AgentFolder Folder, MachinePort Port);

    private sealed class SetClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; }

        public override DateTimeOffset GetUtcNow() => Now;
    }
}
