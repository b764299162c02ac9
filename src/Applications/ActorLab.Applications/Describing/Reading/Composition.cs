namespace ActorLab.Applications;

/// <summary>How a repository says that its programs run, in a compose file, an AppHost or launch profiles.</summary>
/// <param name="Files">The full paths of the files that were read.</param>
/// <param name="Programs">In the order in which they stand there.</param>
public sealed record Composition(List<string> Files, List<ComposedProgram> Programs)
{
    /// <summary>PostgreSQL's image runs the files in this folder at its first start.</summary>
    public const string InitFolder = "/docker-entrypoint-initdb.d";

    /// <summary>The host names of its PostgreSQL servers.</summary>
    public List<string> PostgresHosts { get; init; } = [];

    /// <summary>The host names of its Redis servers.</summary>
    public List<string> RedisHosts { get; init; } = [];

    /// <summary>The full paths of the files that fill its PostgreSQL.</summary>
    public List<string> SqlFiles { get; init; } = [];

    /// <summary>What was not understood or was left out, a sentence each.</summary>
    public List<string> Notes { get; init; } = [];

    /// <summary>Secrets that were seen outside its programs, such as the password of a server.</summary>
    public List<string> Secrets { get; init; } = [];

    public static string LeftOutJob(string name) =>
        $"{name} is left out, because it ends and a node must not. If it fills the database, use --sql or SetUpDatabase.";

    /// <summary>Adds one note about all these names, unless there are none.</summary>
    public void Note(IEnumerable<string> names, Func<string, string> sentence)
    {
        if (string.Join(", ", names.Distinct()) is { Length: > 0 } listed)
        {
            Notes.Add(sentence(listed));
        }
    }

    /// <summary>Takes the SQL files that a PostgreSQL server starts from, and notes any others.</summary>
    /// <param name="server">Its name.</param>
    /// <param name="source">The full path of a file or a folder; null if it is not known.</param>
    /// <param name="target">Its path in the container.</param>
    public void AddInitFiles(string server, string? source, string target)
    {
        if (!Path.Exists(source))
        {
            Notes.Add($"{server} runs without its {target}, because the lab did not find the source of that.");
            return;
        }

        var files = (Directory.Exists(source) ? Directory.GetFiles(source, "*", new EnumerationOptions()) : [source])
            .Order(StringComparer.Ordinal).ToLookup(file => Path.GetExtension(file) == ".sql" || Path.GetExtension(target) == ".sql");
        SqlFiles.AddRange(files[true]);
        Note(files[false].Select(UsersRepository.Shown), names => $"{server} runs without {names}, because the lab loads only SQL.");
    }
}

/// <param name="Name">The host name by which the other programs reach it.</param>
/// <param name="Project">The full path of its project file.</param>
public sealed record ComposedProgram(string Name, string Project)
{
    /// <summary>Null if nothing says how many run.</summary>
    public int? Replicas { get; set; }

    /// <summary>As they were written, so with their secrets.</summary>
    public OrderedDictionary<string, string> Variables { get; init; } = [];

    public List<string> Arguments { get; init; } = [];

    /// <summary>Its other host names.</summary>
    public List<string> Aliases { get; init; } = [];
}
