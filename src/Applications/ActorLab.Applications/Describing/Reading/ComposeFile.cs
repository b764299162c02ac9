namespace ActorLab.Applications;

/// <summary>Makes programs and servers of the services of a compose file, and notes whatever it does not take.</summary>
internal sealed class ComposeFile(string file, UsersRepository repository)
{
    private const int MaxServices = 200;

    /// <summary>The attributes that decide what the lab starts.</summary>
    private static readonly string[] Taken = ["image", "build", "environment", "command", "entrypoint", "deploy", "scale"];

    /// <summary>Attributes that are read elsewhere, or concern only the container. Any other one gets a note.</summary>
    private static readonly string[] Harmless =
    [
        "extends", "depends_on", "hostname", "container_name", "networks", "ports", "expose", "restart", "healthcheck", "labels",
        "logging", "platform", "pull_policy", "tty", "stdin_open", "init", "user", "develop", "cpus", "mem_limit", "shm_size",
    ];

    private readonly Composition _composition = new([], []);

    /// <exception cref="Console.BadInput">It is not YAML.</exception>
    public Composition Read()
    {
        var model = new ComposeLoader(_composition).Load(file);
        var all = model["services"].Entries.Select(entry => new ComposeService(entry.Key, entry.Value, file)).ToList();
        var services = all.FindAll(service => service["profiles"].IsEmpty);
        var jobs = services.SelectMany(service => service["depends_on"].Entries)
            .Where(entry => entry.Value["condition"].Text == "service_completed_successfully").Select(entry => entry.Key).ToHashSet();
        var programs = repository.Programs.ToList();
        var others = new List<ComposeService>();
        foreach (var service in services.Take(MaxServices))
        {
            var project = service.ProjectAmong(programs);
            if (project is not null && jobs.Contains(service.Name))
            {
                _composition.Notes.Add(Composition.LeftOutJob(service.Name));
            }
            else if (project is not null)
            {
                AddProgram(service, project);
            }
            else if (!TryAddServer(service, model["configs"]))
            {
                others.Add(service);
            }
        }

        _composition.Secrets.AddRange(all.SelectMany(
            service => GivenSecrets.Of(new AppRequest([]) { Environment = VariablesOf(service), Arguments = service.Words })));
        NoteNotStarted(others.Where(service => service["build"].IsEmpty), "");
        NoteNotStarted(others.Where(service => !service["build"].IsEmpty), ", whose build does not lead to one .NET project");
        NoteNotStarted(all.Except(services), ", because it turns on no compose profile");
        NoteNotStarted(services.Skip(MaxServices), $", because it reads only {MaxServices} services");
        NoteOtherFiles();
        return _composition;
    }

    /// <summary>A variable whose whole value is unknown stays unset, so that the program's own default applies.</summary>
    private static OrderedDictionary<string, string> VariablesOf(ComposeService service) => new(
        service["environment"].Entries.Where(entry => entry.Value is not { Text: "", Unset.Count: > 0 })
            .Select(entry => KeyValuePair.Create(entry.Key, $"{entry.Value.Text}")));

    private void NoteNotStarted(IEnumerable<ComposeService> services, string reason) =>
        _composition.Note(services.Select(service => service.Name), names => $"The lab does not start {names}{reason}.");

    private void NoteOtherFiles()
    {
        var variants = Directory.GetFiles(Path.GetDirectoryName(file)!, "*compose*.y*ml").Except(_composition.Files)
            .Except(repository.ComposeFiles).Order(StringComparer.Ordinal);
        _composition.Note(variants.Select(UsersRepository.Shown), names => $"The lab did not read {names}, which Compose needs -f for.");
        _composition.Note(
            _composition.Files.Select(read => UsersRepository.Beside(read, ".env")).Where(File.Exists).Select(UsersRepository.Shown),
            names => $"The lab does not open {names}, so each ${{NAME:-default}} has its default.");
    }

    private void NoteIgnored(ComposeService service, string[] taken) => _composition.Note(
        service.Attributes.Entries.Where(entry => !entry.Value.IsEmpty && !entry.Key.StartsWith("x-", StringComparison.Ordinal))
            .Select(entry => entry.Key).Except(taken).Except(Harmless)
            .Select(key => key == "volumes" ? $"volumes ({string.Join(", ", service[key].Mapping.Keys)})" : key),
        names => $"{service.Name} runs without its {names}.");

    private bool TryAddServer(ComposeService service, ComposeValue configs)
    {
        var isPostgres = service.Image is "postgres" or "postgresql" or "postgis" or "pgvector" or "timescaledb";
        if (!isPostgres && service.Image is not ("redis" or "redis-stack" or "redis-stack-server" or "valkey" or "garnet"))
        {
            return false;
        }

        (isPostgres ? _composition.PostgresHosts : _composition.RedisHosts).AddRange(service.Aliases.Prepend(service.Name));
        NoteIgnored(service, ["image", "environment", "env_file", "secrets", "deploy", "volumes", "configs"]);
        var mounts = service["volumes"].Entries
            .Concat(service["configs"].Entries.Select(entry => KeyValuePair.Create(entry.Key, configs[$"{entry.Value.Text}"]["file"])));
        foreach (var (target, source) in mounts.OrderBy(mount => mount.Key, StringComparer.Ordinal))
        {
            if (isPostgres && target.StartsWith(Composition.InitFolder, StringComparison.Ordinal))
            {
                _composition.AddInitFiles(service.Name, source.Unset.Count == 0 ? source.FullPath : null, target);
            }
            else if (Path.HasExtension(target))
            {
                _composition.Notes.Add($"{service.Name} runs without its {target}.");
            }
        }

        return true;
    }

    private void AddProgram(ComposeService service, string project)
    {
        var replicas = service["deploy"]["replicas"].Text ?? service["scale"].Text;
        var program = new ComposedProgram(service.Name, project)
        {
            Replicas = int.TryParse(replicas, out var count) ? count : null,
            Variables = VariablesOf(service),
            Arguments = service.Arguments ?? [],
            Aliases = [.. service.Aliases],
        };
        if (program.Replicas <= 0)
        {
            _composition.Notes.Add($"{service.Name} is left out, because it has no replicas.");
            return;
        }

        _composition.Programs.Add(program);
        if (replicas is not null && program.Replicas is null)
        {
            _composition.Notes.Add($"The lab cannot tell how many replicas {service.Name} has.");
        }

        _composition.Note(
            Taken.SelectMany(attribute => service[attribute].AllUnset()),
            names => $"{service.Name} lacks {names}, because the lab reads no .env file.");
        NoteIgnored(service, service.Arguments is null ? [.. Taken.Except(["command", "entrypoint"])] : Taken);
        _composition.Note(service.OnlyInDockerfile(), names => $"{service.Name} runs without its Dockerfile's {names}.");
    }
}
