namespace ActorLab.Core;

/// <summary>A lesson for <c>lab learn</c> and the live page, as text in the format of <c>docs/learn/lessons.md</c>.</summary>
/// <param name="Name">A unique name, in lower case with hyphens.</param>
/// <param name="Text">Returns the text. It is called only when somebody asks for lessons.</param>
public sealed record Lesson(string Name, Func<string> Text)
{
    /// <summary>The lessons that a type's assembly has as embedded resources, each with the logical name <c>NAME.lesson</c>.</summary>
    public static Seq<Lesson> Embedded(Type owner, params Seq<string> names) =>
        [.. names.Select(name => new Lesson(name, () => Read(owner, $"{name}.lesson")))];

    private static string Read(Type owner, string resource)
    {
        using var reader = new StreamReader(owner.Assembly.GetManifestResourceStream(resource)
            ?? throw new FormatException($"{owner.Assembly.GetName().Name} has no embedded resource {resource}."));
        return reader.ReadToEnd();
    }
}
