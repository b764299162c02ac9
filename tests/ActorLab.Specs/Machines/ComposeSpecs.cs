using System.Diagnostics;
using System.Text;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Specs.Pages;
using ActorLab.Specs.Processes;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace ActorLab.Specs.Machines;

/// <summary>The compose file without Docker: a namespace stands for each container, and a folder for each volume.</summary>
[Trait("Tier", "CI")]
public sealed class ComposeSpecs(ITestOutputHelper output)
{
    private static readonly string[] Files = [.. Directory.GetFiles(PageSpecs.Root, "docker-compose*.yml")];

    private readonly Dictionary<string, Service> _services = ServicesOf(Path.Combine(PageSpecs.Root, "docker-compose.yml"));

    [Fact]
    public void Each_node_has_its_own_container_and_no_port_is_published()
    {
        Assert.Equal(["lab", "n1", "n2", "n3", "n4", "n5", "postgres"], _services.Keys);
        Assert.Distinct(_services.Values.Select(service => service.Address));
        Assert.Distinct(_services.Values.Select(service => service.Volumes[0]));
        Assert.All(_services.Values, service => Assert.Empty(service.Ports));
        Assert.All(_services.Where(one => one.Key[0] == 'n'), node => Assert.Equal(["join", _services["lab"].Address, $"--name={node.Key}"], node.Value.Command[..3]));
    }

    [ShellFact]
    public async Task The_steps_at_the_top_of_each_file_keep_the_password_that_the_database_has()
    {
        var folder = LabProcess.NewFolder();
        var secrets = new HashSet<string>();
        foreach (var file in Files.Concat(Files))
        {
            var steps = File.ReadLines(file).Where(line => line.StartsWith("#   ", StringComparison.Ordinal) && line.Contains(".secrets", StringComparison.Ordinal));
            Assert.Equal(0, await Shell(folder, string.Join('\n', steps.Select(step => step[1..]))));
            secrets.Add(await File.ReadAllTextAsync(Path.Combine(folder, ".secrets", "pgpass")));
        }

        Directory.Delete(folder, recursive: true);
        Assert.Matches(@"^postgres:5432:lab:lab:\w{20,}$", Assert.Single(secrets));
    }

    [ShellFact]
    [Trait("Tier", "Weekly")]
    public async Task The_health_checks_ask_the_database_over_TCP_and_pass_only_while_the_lab_serves()
    {
        var files = Files.Select(ServicesOf).ToList();
        Assert.All(files, services => Assert.Contains("-h", services["postgres"].Healthcheck.Test));
        await using var lab = await LabProcess.Start("--nodes=1", "--run=none");
        var check = Assert.Single(files.Select(services => services["lab"].Healthcheck.Test[1]).Distinct()).Replace("/data", lab.Folder);

        Assert.Equal(0, await Shell(lab.Folder, check));
        await lab.End();
        Assert.Equal(1, await Shell(lab.Folder, check));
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

    private static Dictionary<string, Service> ServicesOf(string file) => new DeserializerBuilder()
        .WithNamingConvention(UnderscoredNamingConvention.Instance).IgnoreUnmatchedProperties().Build()
        .Deserialize<ComposeFile>(File.ReadAllText(file)).Services;

    /// <summary>Runs a script with <c>lab</c> on its path, and returns the exit code.</summary>
    private static async Task<int> Shell(string folder, string script)
    {
        var start = new ProcessStartInfo("sh", ["-ec", script]) { WorkingDirectory = folder };
        start.Environment["PATH"] = $"{AppContext.BaseDirectory}:{start.Environment["PATH"]}";
        using var shell = Process.Start(start)!;
        await shell.WaitForExitAsync().WaitAsync(LabProcess.StartLimit);
        return shell.ExitCode;
    }

    private sealed class ShellFactAttribute : FactAttribute
    {
        public ShellFactAttribute() => Skip = OperatingSystem.IsWindows() ? "The scripts in the compose files need sh." : null;
    }

    private sealed class ComposeFactAttribute : NetworkFactAttribute
    {
        public ComposeFactAttribute() => Skip ??= PostgresPrograms.Folder is null || Environment.GetEnvironmentVariable("ACTORLAB_COMPOSE") != "run"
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
                cd {_path}; PATH={PostgresPrograms.Folder}:$PATH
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

        public Healthcheck Healthcheck { get; init; } = new();

        /// <summary>A list of names, or a map with addresses.</summary>
        public object? Networks { get; init; }

        public string Address => (string)((IDictionary<object, object>)((IDictionary<object, object>)Networks!)["lab"])["ipv4_address"];
    }

    private sealed class Healthcheck
    {
        public string[] Test { get; init; } = [];
    }
}
