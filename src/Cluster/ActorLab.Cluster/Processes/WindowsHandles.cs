using System.Runtime.InteropServices;

namespace ActorLab.Cluster;

/// <summary>On Windows a child inherits its parent's standard streams as well as getting its own.</summary>
internal static partial class WindowsHandles
{
    private const int StandardInput = -10;
    private const int StandardError = -12;
    private const uint Inherit = 1;

    /// <summary>Without this, whoever reads the output of <c>lab up --detach</c> to its end would wait until the lab is down.</summary>
    public static void KeepStandardStreamsFromChildren()
    {
        for (var stream = StandardError; OperatingSystem.IsWindows() && stream <= StandardInput; stream++)
        {
            _ = SetHandleInformation(GetStdHandle(stream), Inherit, 0); // fails only for a stream that is not open
        }
    }

    [LibraryImport("kernel32.dll")]
    private static partial nint GetStdHandle(int stream);

    [LibraryImport("kernel32.dll")]
    private static partial int SetHandleInformation(nint handle, uint mask, uint flags);
}
