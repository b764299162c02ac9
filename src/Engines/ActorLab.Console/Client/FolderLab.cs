using System.Text.Json;

namespace ActorLab.Console;

/// <summary>The lab that runs in a data folder, as far as a console must know it.</summary>
/// <param name="Address">Its console.</param>
/// <param name="TokenFile">Its token.</param>
public sealed record FolderLab(PbmAddress Address, string TokenFile)
{
    public const string DefaultFolder = ".lab", RunFile = "lab.json", LockFile = "lab.lock";

    private const int MaxBytes = 1 << 20;

    /// <returns>Null if no lab runs there.</returns>
    public static FolderLab? In(string folder)
    {
        var path = Path.Combine(folder, RunFile);
        try
        {
            if (!File.Exists(path) || !IsHeld(folder))
            {
                return null;
            }

            using var run = JsonDocument.Parse(TextFile.Read(path, MaxBytes));
            var port = run.RootElement.GetProperty("port").GetInt32();
            return port is > 0 and <= ushort.MaxValue && run.RootElement.GetProperty("tokenFile").GetString() is { Length: > 0 } token
                ? new(PbmAddress.Default with { Port = port }, token)
                : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or FormatException or JsonException
            or KeyNotFoundException or InvalidOperationException)
        {
            throw new BadInput($"{path} cannot be read: name the lab's address, as in pbm {PbmAddress.Default}.");
        }
    }

    /// <summary>Whether a lab holds the folder's lock.</summary>
    /// <exception cref="UnauthorizedAccessException">The lock may not be read.</exception>
    public static bool IsHeld(string folder)
    {
        try
        {
            // To read is enough to meet the lock, and a file system that is read-only is no other lab.
            using var probe = new FileStream(Path.Combine(folder, LockFile), FileMode.Open, FileAccess.Read, FileShare.None);
            return false;
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return false;
        }
        catch (IOException)
        {
            return true;
        }
    }
}
