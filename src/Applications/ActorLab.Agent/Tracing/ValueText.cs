using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>
/// Describes the arguments and the results of calls. An object of a library is left out, because its fields say nothing to the user.
/// Like <see cref="ObjectText"/>, it runs no code of the user's.
/// </summary>
/// <param name="isUsers">Whether an assembly is of the user's own projects.</param>
public sealed class ValueText(Func<Assembly, bool> isUsers)
{
    private const int MaxArguments = 6, MaxItems = 8;

    /// <summary>Such as <c>POST http://n2:8080/orders</c>.</summary>
    public static string Of(HttpRequestMessage request) => $"{request.Method} {request.RequestUri}";

    /// <summary>A call of gRPC that fails at once has the status 200, and its own in a header.</summary>
    public static string Of(HttpResponseMessage answer) =>
        answer.Headers.NonValidated.TryGetValues("grpc-status", out var status) ? $"gRPC status {status}" : $"{(int)answer.StatusCode}";

    /// <summary>The type that the code sees, and then the innermost cause, which says what has happened.</summary>
    public static string Of(Exception thrown) =>
        thrown.InnerException is null ? Exceptions.Describe(thrown) : $"{thrown.GetType().Name} from {Exceptions.Describe(thrown)}";

    /// <summary>How a task has ended so far. It is never waited for.</summary>
    /// <param name="task">Any.</param>
    /// <param name="describe">Describes its result.</param>
    public static CallOutcome EndOf(Task task, Func<object?, string?> describe) => task.Status switch
    {
        TaskStatus.RanToCompletion when task.GetType().GetProperty("Result") is { PropertyType.Name: not "VoidTaskResult" } result =>
            new CallOutcome.Returned(describe(result.GetValue(task))),
        TaskStatus.RanToCompletion => new CallOutcome.Returned(null),
        TaskStatus.Faulted => new CallOutcome.Failed(Of(task.Exception!.InnerException!)),
        TaskStatus.Canceled => new CallOutcome.Failed("a time-out or a cancellation"),
        _ => new CallOutcome.Open(),
    };

    /// <summary>The name of a file or a grain; null for other objects.</summary>
    public static string? TargetOf(object? called) => called switch
    {
        FileStream file => Path.GetFileName(file.Name),
        StreamWriter writer when writer.GetType() == typeof(StreamWriter) => TargetOf(writer.BaseStream),
        _ when IsA(called?.GetType(), "Orleans.Runtime.GrainReference") => $"grain {PropertyOf(called!, "GrainId")}",
        _ => null,
    };

    /// <summary>Cancellation tokens are left out, and so is an optional argument that says nothing.</summary>
    /// <param name="names">See <see cref="ProbeSite.Parameters"/>.</param>
    /// <param name="values">One for each name.</param>
    public List<CallArgument> Arguments(IReadOnlyList<string> names, IEnumerable<object?> values) =>
    [
        .. (from pair in names.Zip(values)
            let isOptional = pair.First.StartsWith(ProbeSite.Optional)
            let text = pair.Second is null ? null : Of(pair.Second)
            where pair.Second is not CancellationToken && !(isOptional && (text is null || IsDefault(pair.Second!)))
            select new CallArgument(pair.First.TrimStart(ProbeSite.Optional), text, isOptional || pair.Second is bool)).Take(MaxArguments),
    ];

    /// <param name="returned">A value, a task, or a call of gRPC.</param>
    public Func<CallOutcome> EndOf(object? returned)
    {
        var type = returned?.GetType();
        var isValueTask = type is { Namespace: "System.Threading.Tasks", IsValueType: true };
        var promise = isValueTask ? FieldOf(returned!, "_obj")
            : type?.Namespace == "Grpc.Core" ? PropertyOf(returned!, "ResponseAsync")
            : returned;
        if (promise is Task task)
        {
            return () => EndOf(task, Of);
        }

        // Any other source of a ValueTask may be read only once, and that is the program's to do.
        var value = isValueTask ? FieldOf(returned!, "_result") : returned;
        var end = new CallOutcome.Returned(isValueTask && (promise is not null || !type!.IsGenericType) ? null : Of(value));
        return () => end;
    }

    /// <returns>Null for a value that says nothing.</returns>
    public string? Of(object? value) => value switch
    {
        null => "null",
        Delegate or CancellationToken or Task or Stream => null,
        HttpRequestMessage request => Of(request),
        HttpResponseMessage answer => Of(answer),
        Uri address when address.GetType() == typeof(Uri) => address.OriginalString,
        byte[] bytes => $"{bytes.Length} bytes",
        ReadOnlyMemory<byte> bytes => $"{bytes.Length} bytes",
        Array items =>
            $"[{string.Join(", ", items.Cast<object?>().Take(MaxItems).Select(OfItem))}{(items.Length > MaxItems ? ", ..." : "")}]",
        Enum or Akka.Actor.IActorRef => ObjectText.Of(value),
        _ when value.GetType().Namespace == "StackExchange.Redis" => OfRedis(value),
        _ when value is string or bool or Exception or ICollection || IsUsersData(value.GetType()) => ObjectText.Of(value),
        IFormattable when value.GetType() is { IsValueType: true, Namespace: "System" } => ObjectText.Of(value),
        _ => null,
    };

    private static bool IsA(Type? type, string name) => type is not null && (type.FullName == name || IsA(type.BaseType, name));

    private static object? PropertyOf(object owner, string name) => owner.GetType().GetProperty(name)?.GetValue(owner);

    private static object? FieldOf(object owner, string name) => ObjectText.FieldsOf(owner).FirstOrDefault(one => one.Name == name).Value;

    private static bool IsDefault(object value) =>
        value.GetType().IsValueType && RuntimeHelpers.Equals(value, Array.CreateInstance(value.GetType(), 1).GetValue(0));

    /// <summary>Its keys, values and options are structs that describe themselves. A text of digits is shown as a number.</summary>
    private static string? OfRedis(object value)
    {
        var type = value.GetType();
        if (!type.IsValueType && !IsA(type, "StackExchange.Redis.RedisResult"))
        {
            return null;
        }

        var text = PropertyOf(value, "IsNull") is true ? null : $"{value}";
        var isOption = type.Name is "Expiration" or "ValueCondition";
        return text == type.FullName ? null : isOption || long.TryParse(text, out _) ? text : ObjectText.Of(text);
    }

    /// <summary>A service has no public properties, or it has a library's base class.</summary>
    private bool IsUsersData(Type type) => isUsers(type.Assembly)
        && (type.BaseType == typeof(object) || type.IsValueType || isUsers(type.BaseType!.Assembly))
        && (type.GetProperties().Length > 0 || type.GetFields().Length > 0);

    /// <summary>An array may hold itself.</summary>
    private string OfItem(object? item) => item is Array && item.GetType() != typeof(byte[])
        ? "[...]"
        : Of(item) ?? ObjectText.NameOf(item!.GetType());
}
