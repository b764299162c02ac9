using System.Text;
using ActorLab.Console;
using ActorLab.Specs.Pages;
using ActorLab.Specs.Processes;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace ActorLab.Specs.Machines;

/// <summary>The compose file without Docker: a namespace stands for each container, and a folder for each volume.</summary>
public sealed class ComposeSpecs(ITestOutputHelper output)
{
    private readonly Dictionary<string, Service> _services = new DeserializerBuilder()
        .WithNamingConvention(UnderscoredNamingConvention.Instance).IgnoreUnmatchedProperties().Build()
        .Deserialize<ComposeFile>(File.ReadAllText(Path.Combine(PageSpecs.Root, "docker-compose.yml"))).Services;

    [Fact]
    public void Each_node_has_its_own_container_and_no_port_is_published()
    {
        Assert.Equal(["lab", "n1", "n2", "n3", "n4", "n5", "postgres"], _services.Keys);
        Assert.Distinct(_services.Values.Select(service => service.Address));
        Assert.Distinct(_services.Values.Select(service => service.Volumes[0]));
        Assert.All(_services.Values, service => Assert.Empty(service.Ports));
        Assert.All(_services.Where(one => one.Key[0] == 'n'), node => Assert.Equal(["join", _services["lab"].Address, $"--name={node.Key}"], node.Value.Command[..3]));
    }

    [ComposeFact]
    public async Task The_commands_of_the_services_form_a_lab_that_survives_a_killed_container()
    {
        using var database = new DatabaseFolder();
        await using var network = new TestNetwork();
        var hosts = new Dictionary<string, TestHost>();
        foreach (var (name, service) in _services)
        {
            hosts[name] = await network.Add(name, service.Address);
        }

        await database.Serve(hosts["postgres"], Path.Combine(network.Folder, "pgpass"));
        var console = hosts["lab"];
        var lab = _services.Keys.Where(name => name != "postgres").Reverse().Select(Start).ToList()[^1];
        await lab.Prints("ready after");
        await console.PbmUntil("raft put before kill --node n3");

        await hosts["n3"].PowerOff();
        output.WriteLine(await console.PbmUntil("node list", "^n3 +unreachable"));
        await console.PbmUntil("raft put during outage");
        Start("n3");
        await console.PbmUntil("raft get during --node n3", "^outage$");
        await console.PbmUntil("raft get before --node n3", "^kill$");
        output.WriteLine($"{lab.Text}\nDocker itself was not run.");

        HostProcess Start(string name) => hosts[name].Lab(_services[name].Volumes.Select(volume => volume.Split(':')).Aggregate(
            string.Join(' ', _services[name].Command)
                .Replace("Host=postgres", $"Host={_services["postgres"].Address}").Replace("=/run/secrets", $"={network.Folder}"),
            (command, mount) => command.Replace($"={mount[1]}", $"={Directory.CreateDirectory(Path.Combine(network.Folder, "volumes", mount[0])).FullName}")));
    }

    private sealed class ComposeFactAttribute : NetworkFactAttribute
    {
        public ComposeFactAttribute() => Skip ??= PostgresServer.Programs is null || Environment.GetEnvironmentVariable("ACTORLAB_COMPOSE") != "run"
            ? "The compose file was parsed but not run: with PostgreSQL installed, ACTORLAB_COMPOSE=run runs its commands in namespaces."
            : null;
    }

    /// <summary>Does what the postgres image does. The server refuses to run as root, so it needs a folder of its own.</summary>
    private sealed class DatabaseFolder : IDisposable
    {
        private readonly string _path = LabProcess.NewFolder();

        public async Task Serve(TestHost host, string passFile)
        {
            var password = LabToken.Generate();
            PrivateFile.Write(passFile, Encoding.ASCII.GetBytes($"*:5432:lab:lab:{password}\n"));
            await File.WriteAllTextAsync(Path.Combine(_path, "password"), password);
            await host.Start("chown", "-R", "postgres", _path).Output();
            await host.Start("setpriv", "--reuid=postgres", "--clear-groups", "sh", "-ec", $"""
                cd {_path}; PATH={PostgresServer.Programs}:$PATH
                initdb --username=lab --pwfile=password -D data
                echo 'host all all all scram-sha-256' >> data/pg_hba.conf
                echo 'create database lab' | postgres --single -D data postgres
                exec postgres -D data -h {host.Address} -k {_path}
                """).Prints("ready to accept connections");
        }

        public void Dispose() => Directory.Delete(_path, recursive: true);
    }

    private sealed class ComposeFile
    {
        public Dictionary<string, Service> Services { get; init; } = [];
    }

    private sealed class Service
    {
        public string[] Command { get; init; } = [];

        public string[] Volumes { get; init; } = [];

        public string[] Ports { get; init; } = [];

        public Dictionary<string, Dictionary<string, string>> Networks { get; init; } = [];

        public string Address => Networks["lab"]["ipv4_address"];
    }
}
