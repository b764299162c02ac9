using System.Text.RegularExpressions;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Reads a compose file with its override file. It opens no <c>.env</c> file, because that is where people keep their secrets.
/// </summary>
internal sealed partial class ComposeFile(string file, UsersRepository repository)
{
    private const int MaxServices = 200;

    private readonly Composition _composition = new([file], []);

    /// <exception cref="Console.BadInput">It is not YAML.</exception>
    public Composition Read()
    {
        var changes = Path.ChangeExtension(file, $".override{Path.GetExtension(file)}");
        if (File.Exists(changes))
        {
            _composition.Files.Add(changes);
        }

        var roots = _composition.Files.ConvertAll(Yaml.Read);
        var services = roots.SelectMany(root => root["services"].Entries).Take(MaxServices).ToLookup(one => one.Key, one => one.Value);
        var jobs = services.SelectMany(service => service).SelectMany(part => part["depends_on"].Entries)
            .Where(one => one.Value["condition"].Text == "service_completed_successfully").Select(one => one.Key).ToHashSet();
        var others = new List<string>();
        foreach (var service in services.Select(parts => new Service(parts.Key, [.. parts])).Where(one => one["profiles"].Node is null))
        {
            if (ProjectOf(service) is not { } project)
            {
                others.AddRange(TryAddServer(service) ? [] : [service.Name]);
            }
            else if (jobs.Contains(service.Name))
            {
                _composition.Notes.Add(Composition.LeftOutJob(service.Name));
            }
            else
            {
                AddProgram(service, project);
            }
        }

        if (others.Count > 0)
        {
            _composition.Notes.Add(Composition.NotStarted(others));
        }

        if (roots.Exists(root => root["include"].Node is not null)
            || services.Any(parts => parts.Any(one => one["extends"].Node is not null)))
        {
            _composition.Notes.Add($"What {Path.GetFileName(file)} includes or extends was not read.");
        }

        return _composition;
    }

    /// <summary>Gives each <c>${NAME}</c> its default, or a mask if it is a secret.</summary>
    /// <param name="text">A value of the file.</param>
    /// <param name="unknown">Gets the names without a default, which become empty.</param>
    internal static string Interpolate(string text, List<string> unknown) => Interpolation().Replace(text, match =>
    {
        var name = match.Groups["name"].Value;
        if (match.Value == "$$" || SecretSpellings.PartsOf(name, "any text").Count > 0)
        {
            return match.Value == "$$" ? "$" : Secrets.Masked;
        }

        if (!match.Groups["default"].Success)
        {
            unknown.Add(name);
        }

        return match.Groups["default"].Value;
    });

    private static string Plain(string? text) => Interpolate(text ?? "", []);

    /// <summary>Such as <c>shop</c> for <c>registry.example/team/shop:1.2</c>.</summary>
    private static string ImageOf(Service service) => Plain(service["image"].Text).Split('/')[^1].Split(':', '@')[0];

    /// <summary>A command that names a program replaces the image's own. Any other one is arguments.</summary>
    private static List<string> ArgumentsIn(Yaml command)
    {
        var written = command.Text is { } line ? LaunchProfile.WordsOf(line) : command.Items.Select(item => item.Text);
        return written.Select(Plain).ToList() switch
        {
            ["dotnet", var library, .. var arguments] when library.EndsWith(".dll", StringComparison.Ordinal) => arguments,
            ["dotnet" or "sh" or "bash" or ['/' or '.', ..], ..] => [],
            var words => words,
        };
    }

    private static string Letters(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToLowerInvariant();

    [GeneratedRegex(@"\$\$|\$(?<name>[A-Za-z_]\w*)|\$\{(?<name>\w+)(:?-(?<default>[^}]{0,1000})|:?[?+][^}]{0,1000})?\}")]
    private static partial Regex Interpolation();

    [GeneratedRegex(@"<(ContainerRepository|ContainerImageName|AssemblyName)>(?<name>[^<]+)<")]
    private static partial Regex NameInProject();

    [GeneratedRegex(@"^\s*(ENTRYPOINT|CMD|RUN dotnet publish).*", RegexOptions.Multiline)]
    private static partial Regex StartLine();

    private static IEnumerable<string> NamesOf(string project) => NameInProject().Matches(UsersRepository.TextOf(project))
        .Select(match => match.Groups["name"].Value.Split('/')[^1]).Append(Path.GetFileNameWithoutExtension(project));

    /// <summary>The one that its Dockerfile starts, the only one beside that file, or the one that is named like its image.</summary>
    private string? ProjectOf(Service service)
    {
        var build = service["build"];
        if (build.Node is null)
        {
            return repository.Programs.Where(project => NamesOf(project).Any(name => Letters(name) == Letters(ImageOf(service))))
                .MinBy(project => Path.GetRelativePath(file, project).Length);
        }

        var context = UsersRepository.Beside(file, Plain(build.Text ?? build["context"].Text ?? "."));
        var dockerfile = UsersRepository.Beside(Path.Combine(context, "Dockerfile"), Plain(build["dockerfile"].Text ?? "Dockerfile"));
        var text = UsersRepository.TextOf(dockerfile);
        var words = StartLine().Matches(text).SelectMany(line => line.Value.Split(' ', '"', '/', '\\', '\r')).ToHashSet();
        var within = repository.Programs.Where(project => UsersRepository.IsWithin(project, context)).ToList();
        var named = within.FindAll(project =>
            words.Contains(Path.GetFileName(project)) || NamesOf(project).Any(name => words.Contains($"{name}.dll")));
        var beside = within.FindAll(project => UsersRepository.IsWithin(project, Path.GetDirectoryName(dockerfile)!));
        return named is [var started] ? started
            : beside is [var only] && (text.Length == 0 || text.Contains("dotnet", StringComparison.Ordinal)) ? only
            : null;
    }

    private bool TryAddServer(Service service)
    {
        var image = ImageOf(service);
        var hosts = image is "postgres" or "postgresql" or "postgis" or "pgvector" or "timescaledb" ? _composition.PostgresHosts
            : image is "redis" or "redis-stack" or "redis-stack-server" or "valkey" or "garnet" ? _composition.RedisHosts
            : null;
        hosts?.AddRange(new[] { service.Name, service["hostname"].Text, service["container_name"].Text }.OfType<string>());
        foreach (var volume in service["volumes"].Items)
        {
            var paths = volume.Text?.Split(':') ?? [$"{volume["source"].Text}", $"{volume["target"].Text}"];
            if (paths is [var source, var target, ..] && target.StartsWith("/docker-entrypoint-initdb.d", StringComparison.Ordinal))
            {
                var path = UsersRepository.Beside(file, source);
                var files = Directory.Exists(path) ? Directory.GetFiles(path) : [path];
                _composition.SqlFiles.AddRange(
                    files.Where(one => hosts == _composition.PostgresHosts && Path.GetExtension(one) == ".sql" && File.Exists(one)));
            }
        }

        return hosts is not null;
    }

    private void AddProgram(Service service, string project)
    {
        var replicas = Plain(service["deploy"]["replicas"].Text ?? service["scale"].Text);
        var program = new ComposedProgram(service.Name, project) { Replicas = int.TryParse(replicas, out var count) ? count : null };
        var unknown = new List<string>();
        foreach (var environment in service.Parts.Select(part => part["environment"]))
        {
            var listed = environment.Items.Select(item => $"{item.Text}".Split('=', 2))
                .Select(pair => (pair[0], pair.ElementAtOrDefault(1)));
            foreach (var (name, written) in environment.Entries.Select(one => (one.Key, one.Value.Text)).Concat(listed))
            {
                var value = Interpolate(written ?? $"${{{name}}}", unknown);
                if (value.Length > 0 || written == "")
                {
                    program.Variables[name] = value;
                }
            }
        }

        program.Arguments.AddRange(ArgumentsIn(service["command"]));
        if (unknown.Count > 0 || service["env_file"].Node is not null)
        {
            var lacking = unknown.Count > 0 ? string.Join(", ", unknown.Distinct()) : "the variables of its env_file";
            _composition.Notes.Add($"{service.Name} lacks {lacking}, because the lab reads no .env file.");
        }

        if (program.Replicas is null or > 0)
        {
            _composition.Programs.Add(program);
        }
    }

    /// <summary>A service as each file has it. The last file that says something wins.</summary>
    private sealed record Service(string Name, Yaml[] Parts)
    {
        public Yaml this[string key] => Parts.Select(part => part[key]).LastOrDefault(value => value.Node is not null);
    }
}
