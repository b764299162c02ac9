using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Decides which calls of the user's code a story tells, and which methods of libraries report their start.</summary>
/// <remarks>
/// A task is never awaited for its result, because a continuation could be a step. Listening to <c>Activity</c> or
/// <c>DiagnosticSource</c> would be simpler than probes, but it makes libraries draw ids and add headers, and so changes the run.
/// </remarks>
public static class CallProbes
{
    public const string RedisAsks = "ExecuteAsync", RedisWaits = "ExecuteSync", ObserverFails = "OnError";

    private const string Redis = "StackExchange.Redis", Reactive = "System.Reactive";

    /// <summary>Most tasks of these say nothing of an operation, so only the methods that are listed count.</summary>
    private static readonly string[] Plumbing = ["System", "Microsoft", "Akka", "Npgsql", "ActorLab"];

    public static ProbePlan Plan { get; } = new(
        [.. AkkaProbes.Libraries, Redis, Reactive],
        [
            .. AkkaProbes.Entries, $"{Redis}.RedisBase.{RedisAsks}", $"{Redis}.RedisBase.{RedisWaits}",
            $"{Reactive}.AnonymousSafeObserver`1.{ObserverFails}", $"{Reactive}.ObserverBase`1.{ObserverFails}",
        ],
        AkkaProbes.Exits,
        IsProbed);

    /// <summary>Whatever is asynchronous and leaves the code at hand counts: a grain, a client of gRPC, a package's bus or store.</summary>
    public static bool IsProbed(Callee callee) => AkkaProbes.IsProbed(callee) || TracedSetUp.IsProbed(callee) || IsListed(callee)
        || (callee is { IsAsynchronous: true, IsBoundary: true, Name: not "DisposeAsync" } && !IsPlumbing(callee.Namespace));

    private static bool IsPlumbing(string space) => Plumbing.Contains(space.Split('.')[0]);

    private static bool IsListed(Callee callee)
    {
        return callee.Type switch
        {
            "HttpClient" or "HttpMessageInvoker" or "HttpClientJsonExtensions" or "EntityFrameworkQueryableExtensions" =>
                callee.IsAsynchronous,
            "DbContext" => Begins("SaveChanges"),
            "DbTransaction" or "IDbContextTransaction" => Begins("Commit"),
            "DbCommand" or "NpgsqlCommand" or "SqlMapper" or "RelationalDatabaseFacadeExtensions" => Begins("Execute", "Query"),
            "IDatabase" or "ISubscriber" or "ITransaction" when callee.Namespace == Redis => !Begins("get_", "Create"),
            "IDistributedCache" or "DistributedCacheExtensions" or "HybridCache" or "IMemoryCache" or "CacheExtensions" =>
                !Begins("Create"),
            "File" => Begins("Read", "Write", "Append", "Move", "Replace", "Copy", "Delete"),
            "Stream" or "FileStream" or "TextWriter" or "StreamWriter" or "RandomAccess" => Begins("Write", "Flush"),
            "ChannelWriter" => Begins("Write", "TryWrite", "Complete", "TryComplete"),
            "IObserver" or "SubjectBase" or "Subject" => Begins("On"),
            _ => false,
        };

        bool Begins(params string[] words) => words.Any(word => callee.Name.StartsWith(word, StringComparison.Ordinal));
    }
}
