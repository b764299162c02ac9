namespace ActorLab.Seeded;

/// <summary>The forms of a full path on Windows. These functions work on text alone, so they run on any system.</summary>
public static class WindowsPaths
{
    private const string Extended = @"\\?\";
    private const string Share = @"UNC\";

    private static readonly string[] Prefixes = [Extended, @"\\.\", @"\??\"];
    private static readonly string[] Streams = ["NUL", "CON", "CONIN$", "CONOUT$", "pipe"];

    /// <summary>Turns <c>\\?\C:\a</c> into <c>C:\a</c>, and <c>\\?\UNC\host\a</c> into <c>\\host\a</c>.</summary>
    public static string WithoutPrefix(string path) => AfterPrefix(path) switch
    {
        [_, ':', '\\', ..] onDrive => onDrive,
        { } onShare when onShare.StartsWith(Share, StringComparison.OrdinalIgnoreCase) => $@"\\{onShare[Share.Length..]}",
        _ => path,
    };

    /// <summary>The form in which native code can open a path on a drive, even beyond 260 characters.</summary>
    public static string WithPrefix(string path) => path is [_, ':', '\\', ..] ? Extended + path : path;

    /// <summary>Whether the path names a device that stores nothing.</summary>
    public static bool IsStream(string path) => Streams.Contains(AfterPrefix(path)?.Split('\\')[0], StringComparer.OrdinalIgnoreCase);

    /// <summary>Puts a path below a folder, in which each drive and each share has a subfolder.</summary>
    /// <exception cref="IOException">The path names a raw disk or a volume, which cannot be copied.</exception>
    public static string Below(string folder, string path) => path switch
    {
        [var drive, ':', '\\', .. var rest] => $@"{folder}\{drive}\{rest}",
        ['\\', '\\', .. var rest] when AfterPrefix(path) is null => $@"{folder}\{Share}{rest}",
        _ => throw new IOException($"A simulated node cannot use {path}: name a file by its drive or its share."),
    };

    private static string? AfterPrefix(string path) =>
        Array.Exists(Prefixes, prefix => path.StartsWith(prefix, StringComparison.Ordinal)) ? path[Extended.Length..] : null;
}
