using System.Runtime.InteropServices;
using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Makes files that the server's user owns, and that nobody else can read.</summary>
public static partial class PostgresFiles
{
    /// <summary>Does nothing unless this process is root's, because the server otherwise runs as the same user.</summary>
    /// <exception cref="IOException">There is no such user.</exception>
    public static unsafe void HandOver(string path)
    {
        const int userIdOffset = 16;
        if (!Environment.IsPrivilegedProcess)
        {
            return;
        }

        var user = getpwnam(PostgresPrograms.User);
        if (user is null || lchown(path, *(int*)(user + userIdOffset), -1) != 0)
        {
            throw new IOException($"As root, the lab needs a user called {PostgresPrograms.User} for it: add one, or do not run as root.");
        }
    }

    /// <summary>Makes one folder equal to another. A run changes few of a server's thousand files, so only those are copied.</summary>
    public static void Mirror(string from, string to)
    {
        if (!Directory.Exists(to) && !OperatingSystem.IsWindows())
        {
            HandOver(Directory.CreateDirectory(to, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute).FullName);
        }

        var surplus = new DirectoryInfo(to).GetFileSystemInfos().ToDictionary(entry => entry.Name);
        foreach (var entry in new DirectoryInfo(from).GetFileSystemInfos())
        {
            var copy = Path.Combine(to, entry.Name);
            surplus.Remove(entry.Name, out var present);
            if (entry is DirectoryInfo)
            {
                Mirror(entry.FullName, copy);
            }
            else if (present?.LastWriteTimeUtc != entry.LastWriteTimeUtc)
            {
                present?.Delete();
                File.Copy(entry.FullName, copy); // with its time
                HandOver(copy);
            }
        }

        foreach (var entry in surplus.Values)
        {
            if (entry is DirectoryInfo folder)
            {
                folder.Delete(recursive: true);
            }
            else
            {
                entry.Delete();
            }
        }
    }

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    private static unsafe partial byte* getpwnam(string name);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int lchown(string path, int user, int group);
}
