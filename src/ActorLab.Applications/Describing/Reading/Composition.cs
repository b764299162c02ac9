namespace ActorLab.Applications;

/// <summary>How a repository says that its programs run, in a compose file, an AppHost or launch profiles.</summary>
/// <param name="Files">The full paths of the files that were read.</param>
/// <param name="Programs">In the order in which they stand there.</param>
internal sealed record Composition(List<string> Files, List<ComposedProgram> Programs)
{
    /// <summary>The host names of its PostgreSQL servers.</summary>
    public List<string> PostgresHosts { get; init; } = [];

    /// <summary>The host names of its Redis servers.</summary>
    public List<string> RedisHosts { get; init; } = [];

    /// <summary>The full paths of the files that fill its PostgreSQL.</summary>
    public List<string> SqlFiles { get; init; } = [];

    /// <summary>What was not understood or was left out, a sentence each.</summary>
    public List<string> Notes { get; init; } = [];

    public static string LeftOutJob(string name) =>
        $"{name} is left out, because it ends and a node must not. If it fills the database, use --sql or SetUpDatabase.";

    public static string NotStarted(IEnumerable<string> names) => $"The lab does not start {string.Join(", ", names)}.";
}

/// <param name="Name">The host name by which the other programs reach it.</param>
/// <param name="Project">The full path of its project file.</param>
internal sealed record ComposedProgram(string Name, string Project)
{
    /// <summary>Null if nothing says how many run.</summary>
    public int? Replicas { get; set; }

    /// <summary>As they were written, so with their secrets.</summary>
    public OrderedDictionary<string, string> Variables { get; init; } = [];

    public List<string> Arguments { get; init; } = [];
}
