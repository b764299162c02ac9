using MemoryPack;

namespace ActorLab.Core;

/// <summary>
/// Reads the messages and disks in recordings and run files. Unlike a journal these store no form, so bytes that today's codec
/// rejects are tried in the role's <see cref="IMigratedDisk.EarlierForms">earlier forms</see>.
/// </summary>
public static class StoredForms
{
    /// <exception cref="MemoryPackSerializationException">The bytes fit no form.</exception>
    public static object ReadStoredMessage(this RoleBinding role, ReadOnlySpan<byte> bytes) =>
        Read(role, role.MessageType, bytes, static (role, bytes) => role.ReadMessage(bytes));

    /// <exception cref="MemoryPackSerializationException">The bytes fit no form.</exception>
    public static object ReadStoredDisk(this RoleBinding role, ReadOnlySpan<byte> bytes) =>
        Read(role, role.DiskType, bytes, static (role, bytes) => role.ReadDisk(bytes));

    /// <summary>A stored text that quotes one of the role's messages, as this version would write it.</summary>
    public static string ReadStoredText(this RoleBinding role, string text) =>
        EarlierForm.DeclaredBy(role.DiskType).Aggregate(text, (current, form) => form.Reword(current));

    private static object Read(RoleBinding role, Type type, ReadOnlySpan<byte> bytes, Func<RoleBinding, ReadOnlySpan<byte>, object> read)
    {
        try
        {
            return read(role, bytes);
        }
        catch (MemoryPackSerializationException)
        {
            foreach (var form in EarlierForm.DeclaredBy(role.DiskType).Where(form => form.Now == type))
            {
                try
                {
                    return form.ReadMessage?.Invoke(bytes.ToArray()) ?? read(role, form.Convert(bytes.ToArray()));
                }
                catch (MemoryPackSerializationException)
                {
                    // Not this form either. If none fits, the error of today's form is the one to report.
                }
            }

            throw;
        }
    }
}
