namespace ActorLab.Core;

/// <summary>
/// A disk that was changed since a version whose data are still around. Records are stored by the position of their members, so a
/// host keeps their form beside them, and refuses one that is neither today's nor among these.
/// </summary>
public interface IMigratedDisk
{
    /// <summary>Of the disk, its changes and its role's messages, with and without a reliable link.</summary>
    static abstract IReadOnlyList<EarlierForm> EarlierForms { get; }
}

/// <summary>What an earlier version stored, and how it becomes what this one reads.</summary>
/// <param name="Now">The record of today: the disk, its delta or a message.</param>
/// <param name="Form">What stands beside the data of that version; null where <paramref name="Earlier"/> tells.</param>
/// <param name="Earlier">The record as it was then, under another name; null where its bytes are read as they are.</param>
/// <param name="Convert">From the bytes of then to those of today.</param>
public sealed record EarlierForm(Type Now, string? Form, Type? Earlier, Func<byte[], byte[]> Convert)
{
    /// <summary>Set by <see cref="OfMessages"/>, in place of <see cref="Convert"/>.</summary>
    internal Func<byte[], object>? ReadMessage { get; init; }

    /// <summary>Updates the text of a message, which schedules and counterexamples quote. It must leave today's texts unchanged.</summary>
    public Func<string, string> Reword { get; init; } = text => text;

    /// <summary>A record whose members were moved, removed or given another meaning: keep a copy of the old one.</summary>
    public static EarlierForm Of<TEarlier, TNow>(Func<TEarlier, TNow> convert) =>
        new(typeof(TNow), null, typeof(TEarlier), bytes => Packed<TNow>.Write(convert(Packed<TEarlier>.Read(bytes))));

    /// <summary>The messages of a role. Each may become anything that the role hears, such as an <see cref="Invoke"/>.</summary>
    public static EarlierForm OfMessages<TEarlier, TNow>(Func<TEarlier, object> convert) =>
        new(typeof(TNow), null, typeof(TEarlier), bytes => bytes) { ReadMessage = bytes => convert(Packed<TEarlier>.Read(bytes)) };

    /// <summary>One that only grew: cases of a union with new tags, names of an enum, members at the end whose default says what was so before.</summary>
    /// <param name="form">As the refusal names it.</param>
    public static EarlierForm ReadAs<TNow>(string form) => new(typeof(TNow), form, null, bytes => bytes);

    /// <summary>The earlier forms that a disk type declares. Those of a reliable link are declared by the disk inside it.</summary>
    public static IReadOnlyList<EarlierForm> DeclaredBy(Type disk) =>
        disk.IsGenericType && disk.GetGenericTypeDefinition() == typeof(LinkDisk<,>) ? DeclaredBy(disk.GetGenericArguments()[0])
        : disk.IsAssignableTo(typeof(IMigratedDisk)) ? (IReadOnlyList<EarlierForm>)disk.GetProperty(nameof(IMigratedDisk.EarlierForms))!.GetValue(null)!
        : [];
}
