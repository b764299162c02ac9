using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Text.Json.Nodes;
using Akka.Actor;

namespace ActorLab.Testing;

/// <summary>
/// Finds the application's methods that an actor or a start-up function may call. Its packages count as its code, unless they are
/// well-known infrastructure.
/// </summary>
internal sealed class ApplicationCode
{
    public const BindingFlags DeclaredInstance =
        BindingFlags.DeclaredOnly | BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    /// <summary>A generic method that calls itself with ever larger types has no end.</summary>
    private const int MaxMethods = 50_000;

    /// <summary>The starts of the names of assemblies whose static fields are only caches, pools, logs and metrics.</summary>
    private static readonly string[] Infrastructure =
    [
        "System", "Microsoft", "FSharp", "mscorlib", "netstandard", "Akka", "Petabridge", "Phobos", "DotNetty", "Reactive.Streams",
        "xunit", "nunit", "testhost", "FluentAssertions", "AwesomeAssertions", "Shouldly", "Moq", "NSubstitute", "FakeItEasy", "Castle",
        "Bogus", "AutoFixture", "CsCheck", "FsCheck", "Testcontainers",
        "Newtonsoft", "Hyperion", "Google", "Grpc", "protobuf-net", "MessagePack", "MemoryPack", "YamlDotNet", "CsvHelper",
        "Serilog", "NLog", "log4net", "OpenTelemetry", "Prometheus", "Sentry", "HdrHistogram", "Spectre",
        "Npgsql", "MySql", "MySqlConnector", "Oracle", "SQLitePCLRaw", "Dapper", "linq2db", "LightningDB", "MongoDB", "Marten",
        "StackExchange", "Confluent", "RabbitMQ", "NATS", "Azure", "AWSSDK",
        "Autofac", "AutoMapper", "FluentValidation", "MediatR", "Polly", "NodaTime", "Humanizer", "LanguageExt", "BouncyCastle",
    ];

    private static readonly HashSet<string> ProjectFiles = ReadProjectFiles();
    private static readonly ConcurrentDictionary<Assembly, bool> IsOwn = [];
    private static readonly ConcurrentDictionary<Assembly, bool> IsBuiltHere = [];

    private readonly Dictionary<MethodBase, MethodBase[]> _callees = [];

    public static bool Owns(Type? type) => type is { HasElementType: false } && Owns(type.Assembly);

    public static bool Owns(Assembly assembly) => IsOwn.GetOrAdd(assembly, _ =>
        HasSpecs(assembly)
        || (!assembly.IsDynamic && !IsNamed(assembly, "ActorLab")
            && (IsProject(assembly) || !Infrastructure.Any(start => IsNamed(assembly, start)))));

    /// <summary>A package may do by reflection or in native code what its instructions do not show.</summary>
    public static bool IsInProject(Type? type) =>
        Owns(type) && IsBuiltHere.GetOrAdd(type!.Assembly, assembly => IsProject(assembly) || HasSpecs(assembly));

    public static bool HasSpecs(Assembly assembly) =>
        assembly.GetReferencedAssemblies().Any(name => name.Name == typeof(LabSpec).Assembly.GetName().Name);

    public static IEnumerable<Assembly> LoadedProjects() => AppDomain.CurrentDomain.GetAssemblies()
        .Where(assembly => !assembly.IsDynamic && (HasSpecs(assembly) || (IsProject(assembly) && !IsNamed(assembly, "ActorLab"))))
        .Select(OriginalCode.Of).Distinct();

    public static bool IsTest(Type type) => WithBases(type).Any(part => part.BaseType?.Assembly == typeof(LabSpec).Assembly) // a spec
        || type.GetMethods().Any(method => method.IsDefined(typeof(FactAttribute)));

    /// <summary>The type and its base classes, as far as they are the application's.</summary>
    public static IEnumerable<Type> WithBases(Type? type) => Owns(type) ? WithBases(type!.BaseType).Prepend(type) : [];

    public HashSet<MethodBase> ReachedFrom(IEnumerable<Type> actors) =>
        ReachedFrom(actors.SelectMany(actor => EntriesOf(actor, isService: false)));

    public HashSet<MethodBase> ReachedFrom(IEnumerable<MethodBase> entries)
    {
        var reached = new HashSet<MethodBase>();
        var open = new Queue<MethodBase>(entries);
        while (reached.Count < MaxMethods && open.Count > 0)
        {
            FollowCalls(open, reached);
            open = new(ReflectedCode.CalledBy(reached).Where(method => Owns(method.DeclaringType)).Except(reached));
        }

        return reached;
    }

    /// <summary>The methods of an object that run without a call by name. An actor's code counts only where that actor starts.</summary>
    public static IEnumerable<MethodBase> EntriesOf(Type type) => IsActor(type) ? [] : EntriesOf(type, isService: false);

    public static IEnumerable<MethodBase> EntriesOfService(Type type) => IsActor(type) ? [] : EntriesOf(type, isService: true);

    private void FollowCalls(Queue<MethodBase> open, HashSet<MethodBase> reached)
    {
        while (reached.Count < MaxMethods && open.TryDequeue(out var method))
        {
            if (!Owns(method.DeclaringType) || !reached.Add(method))
            {
                continue;
            }

            if (!_callees.TryGetValue(method, out var callees))
            {
                callees = _callees[method] = [.. Instruction.AllOf(method).SelectMany(CalleesOf)];
            }

            foreach (var callee in callees)
            {
                open.Enqueue(callee);
            }
        }
    }

    private static IEnumerable<MethodBase> CalleesOf(Instruction instruction) => instruction.Member switch
    {
        ConstructorInfo { DeclaringType: var type } when instruction.Code == OpCodes.Newobj => EntriesOf(type!),
        MethodInfo { IsGenericMethod: true } method when !IsInProject(method.DeclaringType) => method.GetGenericArguments()
            .SelectMany(type => IsRegistration(method) ? EntriesOfService(type) : EntriesOf(type)).Append(method),
        MethodBase method => [method],

        // The object in a static field may be known only by its interface.
        FieldInfo { IsStatic: true, DeclaringType.TypeInitializer: { } initializer } when Owns(initializer.DeclaringType) =>
            Instruction.AllOf(initializer).Where(step => step.Code == OpCodes.Newobj).SelectMany(CalleesOf),
        _ => [],
    };

    /// <summary>A script may call any method of a service, as a web request would.</summary>
    private static IEnumerable<MethodBase> EntriesOf(Type type, bool isService) =>
        from part in WithBases(type)
        from method in part.GetMembers(DeclaredInstance).OfType<MethodBase>()
        where method.IsConstructor || method.IsVirtual || (isService && method is { IsPublic: true, IsSpecialName: false })
        select method;

    private static bool IsProject(Assembly assembly) => ProjectFiles.Contains(assembly.ManifestModule.ScopeName);

    private static bool IsNamed(Assembly assembly, string start) =>
        $"{assembly.GetName().Name}.".StartsWith($"{start}.", StringComparison.OrdinalIgnoreCase);

    private static bool IsActor(Type type) => type.IsAssignableTo(typeof(ActorBase));

    public static bool IsRegistration(MethodBase method) => method.DeclaringType?.Namespace == "Microsoft.Extensions.DependencyInjection";

    /// <summary>The test project's <c>deps.json</c> says which assemblies come from projects, and which from packages.</summary>
    private static HashSet<string> ReadProjectFiles() =>
    [
        .. from path in (AppContext.GetData("APP_CONTEXT_DEPS_FILES") as string ?? "").Split(';').Where(File.Exists)
           let file = JsonNode.Parse(File.ReadAllText(path))!
           from target in file["targets"]?.AsObject() ?? []
           from library in target.Value!.AsObject()
           where (string?)file["libraries"]?[library.Key]?["type"] == "project"
           from assembly in library.Value!["runtime"]?.AsObject() ?? []
           select Path.GetFileName(assembly.Key),
    ];
}
