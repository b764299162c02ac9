using System.Runtime.InteropServices;

namespace ActorLab.Cluster;

/// <summary>Makes a rename in a folder durable, which .NET has no call for: Linux and macOS.</summary>
internal static class FolderSync
{
    private const int ReadOnly = 0;
    private const int MacFullSync = 51; // F_FULLFSYNC

    /// <exception cref="IOException">The folder cannot be opened or synced; its HResult is the error number of the system.</exception>
    public static void Flush(string folder)
    {
        if (AppContext.TryGetSwitch("ActorLab.IsSimulated", out _))
        {
            return; // native code does not see the folders of a simulated test
        }

        var handle = Open(folder, ReadOnly);
        if (handle < 0)
        {
            throw Failure(folder);
        }

        try
        {
            // On macOS a plain sync ends in the cache of the drive. Not every file system has the full one.
            var durable = OperatingSystem.IsMacOS() && Control(handle, MacFullSync) == 0;
            if (!durable && Sync(handle) != 0)
            {
                throw Failure(folder);
            }
        }
        finally
        {
            _ = Close(handle);
        }
    }

    private static IOException Failure(string folder)
    {
        var error = Marshal.GetLastPInvokeError();
        return new IOException($"The folder {folder} cannot be synced: {Marshal.GetPInvokeErrorMessage(error)}.", error);
    }

    [DllImport("libc", EntryPoint = "open", SetLastError = true)]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "fsync", SetLastError = true)]
    private static extern int Sync(int handle);

    [DllImport("libc", EntryPoint = "fcntl", SetLastError = true)]
    private static extern int Control(int handle, int command);

    [DllImport("libc", EntryPoint = "close")]
    private static extern int Close(int handle);
}
