using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>
/// Reads the source of an Aspire AppHost, and gives each program the variables that Aspire would. It does not run the AppHost, which would
/// read its user secrets and need its containers.
/// </summary>
internal sealed class AppHost(string path, UsersRepository repository)
{
    private const string Password = Secrets.Masked;

    /// <summary>The connection string of each kind of server. {0} is its host, and {1} a database.</summary>
    private static readonly Dictionary<string, string> Servers = new()
    {
        ["AddPostgres"] = "Host={0};Database={1}",
        ["AddAzurePostgresFlexibleServer"] = "Host={0};Database={1}",
        ["AddRedis"] = "{0}:6379",
        ["AddAzureRedis"] = "{0}:6379",
        ["AddGarnet"] = "{0}:6379",
        ["AddValkey"] = "{0}:6379",
        ["AddSqlServer"] = $"Server={{0}},1433;Database={{1}};User ID=sa;Password={Password}",
        ["AddMySql"] = $"Server={{0}};Port=3306;Database={{1}};User ID=root;Password={Password}",
        ["AddMongoDB"] = "mongodb://{0}:27017/{1}",
        ["AddRabbitMQ"] = "amqp://{0}:5672",
        ["AddKafka"] = "{0}:9092",
        ["AddSeq"] = "http://{0}:5341",
        ["AddAzureStorage"] = "UseDevelopmentStorage=true",
    };

    /// <summary>Aspire's own calls that change nothing that a program sees, by how their names begin.</summary>
    private static readonly string[] Harmless =
        ["WaitFor", "WithExternal", "WithHttp", "WithUrl", "WithEndpoint", "Publish", "Exclude", "WithCommand", "WithIcon", "WithParent"];

    private readonly Composition _composition = new([], []);
    private readonly Dictionary<string, Resource> _variables = [];
    private readonly List<string> _notStarted = [];
    private readonly List<string> _notRead = [];

    public Composition Read()
    {
        var folder = Path.GetDirectoryName(path)!;
        string[] sources = UsersRepository.IsProject(path) ? [.. Directory.GetFiles(folder, "*.cs").Order(StringComparer.Ordinal)] : [path];
        if (sources.FirstOrDefault(one => UsersRepository.TextOf(one).Contains("CreateBuilder", StringComparison.Ordinal)) is { } main)
        {
            _composition.Files.Add(main);
            CallChains.In(UsersRepository.Read(main)).ForEach(Follow);
        }

        if (_notStarted.Count > 0)
        {
            _composition.Notes.Add(Composition.NotStarted(_notStarted));
        }

        if (_notRead.Count > 0)
        {
            _composition.Notes.Add(
                $"The lab does not run the AppHost, so it does not know what these do: {string.Join(", ", _notRead.Distinct())}.");
        }

        return _composition;
    }

    private void Follow(CallChain chain)
    {
        var resource = _variables.GetValueOrDefault(chain.Receiver);
        foreach (var call in chain.Calls)
        {
            if (call.Method.StartsWith("Add", StringComparison.Ordinal) && call.TextAt(0) is { } name)
            {
                resource = Add(resource, call, name);
            }
            else if (resource?.Program is { } program)
            {
                Change(program, call);
            }
        }

        if (chain.Variable is not null && resource is not null)
        {
            _variables[chain.Variable] = resource;
        }
    }

    private Resource Add(Resource? parent, ChainedCall call, string name)
    {
        if (parent is not null)
        {
            return parent with { Name = name, Database = call.TextAt(1) ?? name };
        }

        if (call.Method is "AddProject" or "AddCSharpApp" && ProjectOf(call) is { } project)
        {
            _composition.Programs.Add(LaunchProfile.Read(name, project, _composition));
            return new(name) { Program = _composition.Programs[^1] };
        }

        if (call.Method is "AddParameter")
        {
            // Without a value here, it comes from the AppHost's own settings or secrets.
            var isSecret = call.Arguments.Count > 2 || SecretSpellings.PartsOf(name, "any text").Count > 0;
            return new(name) { Value = isSecret ? Password : call.TextAt(1) ?? Password };
        }

        var format = Servers.GetValueOrDefault(call.Method);
        var kind = format switch
        {
            ['H', ..] => _composition.PostgresHosts,
            "{0}:6379" => _composition.RedisHosts,
            _ => call.Method.EndsWith("Environment", StringComparison.Ordinal) ? null : _notStarted,
        };
        kind?.Add(name);
        return new(name) { Host = name, Format = format };
    }

    private string? ProjectOf(ChainedCall call)
    {
        var named = call.TypeArgument is null && call.TextAt(1) is { } written ? UsersRepository.Beside(path, written) : null;
        return repository.Projects
            .Where(project => project == named || Path.GetDirectoryName(project) == named
                || Path.GetFileNameWithoutExtension(project).Replace('.', '_').Replace('-', '_').Replace(' ', '_') == call.TypeArgument)
            .MinBy(project => Path.GetRelativePath(path, project).Length);
    }

    private void Change(ComposedProgram program, ChainedCall call)
    {
        var other = _variables.GetValueOrDefault(call.TokenAt(0) ?? "");
        switch (call.Method)
        {
            case "WithReplicas" when int.TryParse(call.TokenAt(0), out var replicas) && replicas > 0:
                program.Replicas = replicas;
                break;
            case "WithEnvironment" when call.TextAt(0) is { } name && (call.TextAt(1) ?? ValueOf(call.Arguments[^1])) is { } value:
                program.Variables[name] = value;
                break;
            case "WithReference" when other?.Program is not null:
                program.Variables[$"services__{other.Name}__http__0"] = other.Text()!;
                break;
            case "WithReference" when other?.Text() is { } connection:
                program.Variables[$"ConnectionStrings__{call.TextAt(1) ?? other.Name}"] = connection;
                break;
            case "WithArgs" when call.Arguments.Select((_, place) => call.TextAt(place)).ToList() is var words && !words.Contains(null):
                program.Arguments.AddRange(words!);
                break;
            case "WaitForCompletion" when other?.Program is { } job && _composition.Programs.Remove(job):
                _composition.Notes.Add(Composition.LeftOutJob(job.Name));
                break;
            case var method when !Harmless.Any(start => method.StartsWith(start, StringComparison.Ordinal)):
                _notRead.Add($"{method}({(other?.Name ?? call.TextAt(0))}) of {program.Name}");
                break;
            default:
                break; // it is for the dashboard, the order of starts or publishing
        }
    }

    private string? ValueOf(string[] tokens) => tokens is [_] or [_, ".", "GetEndpoint", "(", _, ")"]
        ? _variables.GetValueOrDefault(tokens[0])?.Text()
        : null;

    /// <summary>A program, a parameter, a server, or a database on a server.</summary>
    private sealed record Resource(string Name)
    {
        public ComposedProgram? Program { get; init; }

        public string? Value { get; init; }

        public string? Host { get; init; }

        public string? Format { get; init; }

        public string? Database { get; init; }

        /// <summary>What a program that refers to it gets; null if that is not known.</summary>
        public string? Text() => Program is not null ? $"http://{Name}"
            : Format is null ? Value
            : string.Format(null, Format, Host, Database ?? Host);
    }
}
