namespace ActorLab.Core;

/// <summary>
/// A disk type whose layout has changed while data from an earlier version still exists. Records are stored by member position, so the host
/// stores their form with them and refuses any form that is neither the current one nor in <see cref="EarlierForms"/>.
/// </summary>
public interface IMigratedDisk
{
    /// <summary>The earlier forms of the disk, its deltas and its role's messages. They apply with or without a reliable link.</summary>
    static abstract IReadOnlyList<EarlierForm> EarlierForms { get; }
}

/// <summary>A migration: a record layout that an earlier version stored, and how to convert it to the current one.</summary>
/// <param name="Now">The current record type: the disk, its delta or a message.</param>
/// <param name="Form">The form stored with the earlier data; null to derive it from <paramref name="Earlier"/>.</param>
/// <param name="Earlier">A copy of the earlier record type under another name; null if the bytes can be read unchanged.</param>
/// <param name="Convert">Converts the earlier bytes to the current layout.</param>
public sealed record EarlierForm(Type Now, string? Form, Type? Earlier, Func<byte[], byte[]> Convert)
{
    /// <summary>Set by <see cref="OfMessages"/>, in place of <see cref="Convert"/>.</summary>
    internal Func<byte[], object>? ReadMessage { get; init; }

    /// <summary>Updates the text of a message, as quoted in schedules and counterexamples. It must leave current texts unchanged.</summary>
    public Func<string, string> Reword { get; init; } = text => text;

    /// <summary>
    /// Migrates a record whose members were moved, removed or given a new meaning. <typeparamref name="TEarlier"/> is a copy of the old
    /// record type.
    /// </summary>
    public static EarlierForm Of<TEarlier, TNow>(Func<TEarlier, TNow> convert) =>
        new(typeof(TNow), null, typeof(TEarlier), bytes => Packed<TNow>.Write(convert(Packed<TEarlier>.Read(bytes))));

    /// <summary>
    /// Migrates a role's messages. Each may be converted to anything that the role handles, such as an <see cref="Invoke"/>.
    /// </summary>
    public static EarlierForm OfMessages<TEarlier, TNow>(Func<TEarlier, object> convert) =>
        new(typeof(TNow), null, typeof(TEarlier), bytes => bytes) { ReadMessage = bytes => convert(Packed<TEarlier>.Read(bytes)) };

    /// <summary>
    /// Accepts an earlier form unchanged, for a record that has only grown: by union cases with new tags, by new enum names, or by trailing
    /// members whose defaults match the earlier behaviour.
    /// </summary>
    /// <param name="form">The earlier form, as quoted in the error that refuses the data.</param>
    public static EarlierForm ReadAs<TNow>(string form) => new(typeof(TNow), form, null, bytes => bytes);

    /// <summary>The earlier forms that a disk type declares. Those of a reliable link are declared by the disk inside it.</summary>
    public static IReadOnlyList<EarlierForm> DeclaredBy(Type disk) =>
        disk.IsGenericType && disk.GetGenericTypeDefinition() == typeof(LinkDisk<,>) ? DeclaredBy(disk.GetGenericArguments()[0])
        : disk.IsAssignableTo(typeof(IMigratedDisk)) ? (IReadOnlyList<EarlierForm>)disk.GetProperty(nameof(IMigratedDisk.EarlierForms))!.GetValue(null)!
        : [];
}
