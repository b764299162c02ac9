namespace ActorLab.Applications;

internal static class FileTree
{
    /// <summary>Deletes a folder with all that is in it. Windows refuses that for a read-only entry, until it loses the mark.</summary>
    public static void Delete(string folder)
    {
        if (OperatingSystem.IsWindows())
        {
            var withoutLinks = new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint };
            var entries = new DirectoryInfo(folder).EnumerateFileSystemInfos("*", withoutLinks);
            foreach (var entry in entries.Where(entry => entry.Attributes.HasFlag(FileAttributes.ReadOnly)))
            {
                entry.Attributes &= ~FileAttributes.ReadOnly;
            }
        }

        Directory.Delete(folder, recursive: true);
    }

    /// <summary>Copies a file, or a folder with all that is in it, over what is there.</summary>
    public static void Copy(string from, string to)
    {
        if (!Directory.Exists(from))
        {
            File.Copy(from, to, overwrite: true);
            return;
        }

        Directory.CreateDirectory(to);
        foreach (var entry in Directory.GetFileSystemEntries(from))
        {
            Copy(entry, Path.Combine(to, Path.GetFileName(entry)));
        }
    }
}
