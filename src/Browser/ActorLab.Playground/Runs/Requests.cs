using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Text.Json.Nodes;

namespace ActorLab.Playground;

/// <summary>
/// The protocol between the page and an engine. A request is a JSON object. Its field <c>do</c> names an <see cref="EngineRequest"/>, as
/// <c>take-over</c> names <see cref="PageRequest.TakeOver"/>, and its other fields are those of that record. Like <see cref="FrameJson"/>,
/// this does without the serializer, whose start would delay the first frame.
/// </summary>
public static class Requests
{
    private const int MaxSentence = 600;

    /// <summary>Makes the trimmer keep the records, which only reflection creates.</summary>
    private const DynamicallyAccessedMemberTypes Records = DynamicallyAccessedMemberTypes.PublicNestedTypes;

    /// <param name="request">The JSON.</param>
    /// <param name="handle">Gives the answer. If it throws, the page gets an object with the field <c>error</c>.</param>
    /// <param name="ownRequests">The class that has the engine's further requests.</param>
    public static string Answer(
        string request, Func<EngineRequest, object?> handle, [DynamicallyAccessedMembers(Records)] Type? ownRequests = null)
    {
        try
        {
            return handle(Read(JsonNode.Parse(request)!, ownRequests)) is { } answer ? FrameJson.Of(answer) : "{}";
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var cause = error is TargetInvocationException or TypeInitializationException ? error.GetBaseException() : error;
            var sentence = cause is BadInput or CommandFailed or FormatException or ArgumentException or NotSupportedException
                ? cause.Message
                : $"The code threw {cause.GetType().Name}: {cause.Message}";
            var line = (cause as BadInput)?.Line;
            return FrameJson.Of(new JsonObject { ["error"] = SafeText.Shorten(sentence, MaxSentence), ["line"] = line });
        }
    }

    /// <exception cref="FormatException">It is no request, or one of its fields is missing or of another kind.</exception>
    [DynamicDependency(Records, typeof(PageRequest))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicConstructors, typeof(LessonCode))]
    [DynamicDependency(DynamicallyAccessedMemberTypes.PublicConstructors, typeof(ActorsLook))]
    public static EngineRequest Read(JsonNode json, [DynamicallyAccessedMembers(Records)] Type? ownRequests = null)
    {
        var verb = json.Text("do");
        Type[] known = [.. typeof(PageRequest).GetNestedTypes(), .. ownRequests?.GetNestedTypes() ?? []];
        var type = Array.Find(known, record => record.Name.Equals(verb.Replace("-", ""), StringComparison.OrdinalIgnoreCase));
        return (EngineRequest)RecordOf(type ?? throw new FormatException($"The engine cannot {SafeText.Shorten(verb, 60)}."), json);
    }

    /// <summary>For a request that another engine would answer.</summary>
    public static FormatException Unknown(EngineRequest request) => new($"This engine cannot answer {request.GetType().Name}.");

    /// <summary>A field that is missing has its default value. Without one, a collection is empty, and anything else is refused.</summary>
    private static object RecordOf(Type type, JsonNode json)
    {
        var constructor = type.GetConstructors()[0];
        var record = constructor.Invoke(Array.ConvertAll(constructor.GetParameters(), parameter =>
        {
            var name = FrameJson.NameOf(parameter.Name!);
            return parameter.HasDefaultValue && json[name] is null ? parameter.DefaultValue : ValueOf(parameter.ParameterType, json, name);
        }));

        foreach (var property in FrameJson.PropertiesOf(type.BaseType!))
        {
            if (FrameJson.NameOf(property.Name) is var name && json[name] is not null)
            {
                property.SetValue(record, ValueOf(property.PropertyType, json, name));
            }
        }

        return record;
    }

    private static object ValueOf(Type declared, JsonNode json, string name) => (Nullable.GetUnderlyingType(declared) ?? declared) switch
    {
        var type when type == typeof(string) => json.Text(name),
        var type when type == typeof(bool) => json.Flag(name),
        var type when type == typeof(int) => json.Count(name) ?? throw new FormatException($"{name} is missing."),
        var type when type == typeof(long) => json.Number(name) ?? throw new FormatException($"{name} is missing."),
        var type when type == typeof(JsonObject) => json.Object(name),
        var type when type == typeof(Dictionary<string, string>) => json.Files(name),
        var type when type == typeof(List<string>) => json.List(name).Texts(name),
        var type when type == typeof(List<List<string>>) => json.List(name).Select(list => list.Texts(name)).ToList(),
        { IsEnum: true } type => Enum.TryParse(type, json.Text(name), ignoreCase: true, out var word) && Enum.IsDefined(type, word)
            ? word
            : throw new FormatException($"{name} must be one of {string.Join(", ", Enum.GetNames(type).Select(FrameJson.NameOf))}."),
        var type => RecordOf(type, json.Object(name)),
    };
}
